// Package released holds what people could make with each released version, and
// its tests use it again: all of it has to go on working (see the promises in
// CONTRIBUTING.md).
//
//	testdata/links-COMMIT.tsv     runs of that version: digest, tab, link
//	testdata/programs-COMMIT/     programs written from outside against its packages
//
// A file here is never edited; a new release adds its own, by command add. A run whose result
// was wrong and has been corrected may have another digest: then its lab has a
// higher version, and says by SameSince or Corrections that links of the old one differ.
package released
