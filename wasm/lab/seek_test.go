package lab

import "testing"

func TestAppendOutgrowsLittle(t *testing.T) {
	var list []int
	outgrown := 0
	for i := range 100_000 {
		room := cap(list)
		if list = Append(list, i); cap(list) != room {
			outgrown += room
		}
	}
	for i, entry := range list {
		if entry != i {
			t.Fatalf("entry %d is %d", i, entry)
		}
	}
	if outgrown > cap(list) || cap(list) > 2*len(list) {
		t.Errorf("%d entries have room for %d, and have outgrown room for %d", len(list), cap(list), outgrown)
	}
}
