// Package runs translates a run from its form in messages and links, api.Run, to the
// form that package lab plays. Neither of the two knows the other.
package runs
