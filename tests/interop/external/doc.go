// Package external finds and runs other people's programs: those that Debian
// installs (debian.go), and the tools and test suites that go.mod names (gomod.go).
package external
