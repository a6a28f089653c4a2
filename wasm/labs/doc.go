// Package labs is the list of all labs, in the order in which they are taught.
//
// A lab lives in the package of the protocol that runs in it (labs/kafka) and is
// one table of data; to add one, write it there and give it its row in that
// package's Labs. labs/rpc and labs/queue put together what is taught together.
// Whatever shows, runs or tests labs walks through All. A lesson, a story and a
// run with faults belong to each lab: CONTRIBUTING.md has the list.
//
// programs.go has All and Programs, labs.go finds a lab in them. Two build tags shorten the
// lists: "first" (first.go) and "runs" (students_none.go in the place of students.go).
package labs
