package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFolderThatIsNoPackage(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "lab-3")
	path := filepath.Join(dir, "shop.thrift")
	os.Mkdir(dir, 0o755)
	os.WriteFile(path, []byte("service Shop {}"), 0o644)
	if err := write(path); err == nil || !strings.Contains(err.Error(), `"lab-3"`) {
		t.Errorf("got %v, expected to be told of the folder's name", err)
	}
}
