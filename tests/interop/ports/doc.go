// Package ports finds ports for real servers, which tests stop and start again.
package ports
