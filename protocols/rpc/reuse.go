package rpc

// reuse takes a value off a free list, or makes one if the list is empty.
func reuse[T any](free *[]*T) *T {
	n := len(*free)
	if n == 0 {
		return new(T)
	}
	last := (*free)[n-1]
	*free = (*free)[:n-1]
	return last
}

// maxSpareBytes is what a buffer may keep between two uses.
const maxSpareBytes = 4096
