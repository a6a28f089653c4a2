// Package compare holds the lab queue/compare: Kafka, RabbitMQ, ActiveMQ and ZeroMQ at
// the same work, on one network and one clock, with the same faults.
//
// lab.go has its parameters and presets, world.go joins the systems, card.go and
// metrics.go show them side by side, checks.go judges them, why.go has their reasons. How a
// system does the work is in its own package: see Join there, and messages.Lane.
package compare
