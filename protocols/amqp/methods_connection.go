package amqp

// Class connection.

type ConnectionStart struct {
	VersionMajor, VersionMinor uint8
	ServerProperties           Table
	Mechanisms, Locales        LongString // with spaces between them
}

func (*ConnectionStart) ID() ID { return 10<<16 | 10 }
func (m *ConnectionStart) Arguments(see func(string, any)) {
	see("version-major", &m.VersionMajor)
	see("version-minor", &m.VersionMinor)
	see("server-properties", &m.ServerProperties)
	see("mechanisms", &m.Mechanisms)
	see("locales", &m.Locales)
}

type ConnectionStartOk struct {
	ClientProperties Table
	Mechanism        string
	Response         LongString
	Locale           string
}

func (*ConnectionStartOk) ID() ID { return 10<<16 | 11 }
func (m *ConnectionStartOk) Arguments(see func(string, any)) {
	see("client-properties", &m.ClientProperties)
	see("mechanism", &m.Mechanism)
	see("response", &m.Response)
	see("locale", &m.Locale)
}

type ConnectionSecure struct{ Challenge LongString }

func (*ConnectionSecure) ID() ID                            { return 10<<16 | 20 }
func (m *ConnectionSecure) Arguments(see func(string, any)) { see("challenge", &m.Challenge) }

type ConnectionSecureOk struct{ Response LongString }

func (*ConnectionSecureOk) ID() ID                            { return 10<<16 | 21 }
func (m *ConnectionSecureOk) Arguments(see func(string, any)) { see("response", &m.Response) }

// ConnectionTune offers limits, and a Heartbeat in seconds. 0 in a field means none.
type ConnectionTune struct {
	ChannelMax uint16
	FrameMax   uint32
	Heartbeat  uint16
}

func (*ConnectionTune) ID() ID { return 10<<16 | 30 }
func (m *ConnectionTune) Arguments(see func(string, any)) {
	see("channel-max", &m.ChannelMax)
	see("frame-max", &m.FrameMax)
	see("heartbeat", &m.Heartbeat)
}

type ConnectionTuneOk struct{ ConnectionTune }

func (*ConnectionTuneOk) ID() ID { return 10<<16 | 31 }

type ConnectionOpen struct{ VirtualHost string }

func (*ConnectionOpen) ID() ID { return 10<<16 | 40 }
func (m *ConnectionOpen) Arguments(see func(string, any)) {
	see("virtual-host", &m.VirtualHost)
	reserved8(see)
	see("reserved", (*bool)(nil))
}

type ConnectionOpenOk struct{}

func (*ConnectionOpenOk) ID() ID                          { return 10<<16 | 41 }
func (*ConnectionOpenOk) Arguments(see func(string, any)) { reserved8(see) }

// Closing is why a connection or a channel is closed, and the method that was the
// reason; 0: none.
type Closing struct {
	ReplyCode         Code
	ReplyText         string
	ByClass, ByNumber uint16
}

func (m *Closing) Arguments(see func(string, any)) {
	see("reply-code", (*uint16)(&m.ReplyCode))
	see("reply-text", &m.ReplyText)
	see("class-id", &m.ByClass)
	see("method-id", &m.ByNumber)
}

type (
	ConnectionClose   struct{ Closing }
	ConnectionCloseOk struct{ none }
)

func (*ConnectionClose) ID() ID   { return 10<<16 | 50 }
func (*ConnectionCloseOk) ID() ID { return 10<<16 | 51 }

type ConnectionBlocked struct{ Reason string }

func (*ConnectionBlocked) ID() ID                            { return 10<<16 | 60 }
func (m *ConnectionBlocked) Arguments(see func(string, any)) { see("reason", &m.Reason) }

type ConnectionUnblocked struct{ none }

func (*ConnectionUnblocked) ID() ID { return 10<<16 | 61 }

type ConnectionUpdateSecret struct {
	NewSecret LongString
	Reason    string
}

func (*ConnectionUpdateSecret) ID() ID { return 10<<16 | 70 }
func (m *ConnectionUpdateSecret) Arguments(see func(string, any)) {
	see("new-secret", &m.NewSecret)
	see("reason", &m.Reason)
}

type ConnectionUpdateSecretOk struct{ none }

func (*ConnectionUpdateSecretOk) ID() ID { return 10<<16 | 71 }

// Class channel.

type ChannelOpen struct{}

func (*ChannelOpen) ID() ID                          { return 20<<16 | 10 }
func (*ChannelOpen) Arguments(see func(string, any)) { reserved8(see) }

type ChannelOpenOk struct{}

func (*ChannelOpenOk) ID() ID                          { return 20<<16 | 11 }
func (*ChannelOpenOk) Arguments(see func(string, any)) { see("reserved", (*LongString)(nil)) }

type ChannelFlow struct{ Active bool }

func (*ChannelFlow) ID() ID                            { return 20<<16 | 20 }
func (m *ChannelFlow) Arguments(see func(string, any)) { see("active", &m.Active) }

type ChannelFlowOk struct{ ChannelFlow }

func (*ChannelFlowOk) ID() ID { return 20<<16 | 21 }

type (
	ChannelClose   struct{ Closing }
	ChannelCloseOk struct{ none }
)

func (*ChannelClose) ID() ID   { return 20<<16 | 40 }
func (*ChannelCloseOk) ID() ID { return 20<<16 | 41 }
