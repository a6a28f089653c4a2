package api

import (
	"testing"

	"grapevine/wasm/api/smallcbor"
)

// The stage finds a scene's signs under their name, and no null where there are none.
func TestSignsOfAScene(t *testing.T) {
	with := AppendBulk(nil, &Scene{Signs: []Sign{{Color: "pink"}}})
	var got struct {
		Signs []Sign `cbor:"signs"`
	}
	if err := smallcbor.Unmarshal(with, &got); err != nil || len(got.Signs) != 1 {
		t.Fatalf("the signs are %v: %v", got.Signs, err)
	}
	if err := smallcbor.Unmarshal(AppendBulk(nil, &Scene{}), &got); err != nil || len(got.Signs) != 1 {
		t.Errorf("a scene without signs has replaced them with %v: %v", got.Signs, err)
	}
}
