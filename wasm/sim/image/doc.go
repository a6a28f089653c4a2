// Package image remembers what memory held at several instants of a run, and
// puts it back. Whoever's state changes there need not know of it: no protocol
// and no lab has to copy itself.
//
//	images := image.New(network, world)
//	before := images.Take()
//	// the run goes on
//	images.Load(before)
//
// # Theory of operation
//
// Go does not move what lies on its heap. So a copy of each value, with its
// address, is enough: Load writes the copies back to where they were taken.
// Pointers go on pointing to what they pointed to, and so do those that
// closures hold, which nobody can see from outside.
//
// Both Take and Load walk from the roots along pointers, slices, maps and
// interfaces, and meet each object once: a value, or several in a row. Where
// they lead is known from the type (plan). Load writes an object back before it
// follows the pointers in it, so it walks as Take did when it took the image.
//
// Most of what a run has does not change between two images. Take compares each
// object with the last copy, and keeps a new version only of what is different.
// Long rows are compared and kept by pages; pages with equal bytes are kept once
// (copies), as when a slice was moved to grow, or three brokers hold one log.
//
// Load writes only where the bytes differ. What nobody changes, such as the
// tables of a protocol, is only read, and several runs can share it.
//
// # What is not seen
//
//  1. What only closures name. A variable that a function literal changes and
//     that no struct holds stays as it is: make it a field of a struct that can
//     be reached, or name that struct as a root.
//  2. What lies behind the length of a slice. Whoever lengthens a slice within
//     its capacity writes there first.
//  3. Fields with the tag `image:"-"`, and what belongs to Go's runtime.
//  4. The bytes of a slice with the tag `image:"fixed"`: whoever has it only
//     appends, and copies before writing over them. When another future has
//     begun after a Load, the images of the old one are void, and to be dropped.
package image
