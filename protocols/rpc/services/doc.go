// Package services holds small services for labs and tests: their interface
// descriptions (*.rpc), and the stubs generated from them by tools/gen-rpc.
package services
