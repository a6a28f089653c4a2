// Package stompclient joins a program to a broker that speaks STOMP: the connection of
// whoever sends messages or consumes them, made again when it breaks.
//
// An app embeds a Client, says in Hears what it does with what the broker says, and dials
// when it is woken by TimerDial. It calls Tick when it is woken by driver.TimerMachine, and Flush
// after whatever it does with the Machine.
// What is in the messages, and to whom they belong, is the app's own.
package stompclient
