// Package fill puts something into every field of kmsg's messages, for tests
// that hold our own reading of the bytes against kmsg's. It works by reflection.
package fill
