package dissect

import (
	"reflect"
	"testing"

	"grapevine/protocols/field"
	"grapevine/protocols/kafka/batch"
)

// summaries are the values of the batches and records in a field.
func summaries(f field.Field) (values []string) {
	if f.Name == "record" || f.Name == "batch" {
		values = append(values, f.Value)
	}
	for _, c := range f.Children {
		values = append(values, summaries(c)...)
	}
	return values
}

// A producer writes base_offset 0 into every batch: the leader gives the offsets.
func TestRecordsHaveNoOffsetsBeforeTheyAreWritten(t *testing.T) {
	requests, _ := talk(batch.None)
	got := summaries(Requests(requests)[1])
	if want := []string{"3 records, producer 9", "apple=3 pieces", "no key", "pear=null"}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %q", got)
	}
}
