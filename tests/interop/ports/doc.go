// Package ports finds ports for servers that are told their port, or that tests stop and start again.
package ports
