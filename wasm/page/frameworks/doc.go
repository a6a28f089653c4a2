//go:build js

// Command frameworks is the site's program for the labs in which Thrift and Dubbo
// run, and for the one that compares RPC frameworks. See package page.
package main
