package thrift

import (
	"errors"
	"math"
	"net"
	"reflect"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/idl/stub"
	"grapevine/protocols/thrift/services"
	"grapevine/protocols/thrift/wire"
)

// caller is our client at a server.
type caller struct {
	t       *testing.T
	speaks  combination
	address string
	socket  net.Conn
	client  *thrift.Client
}

// connect opens another connection.
func (c *caller) connect() {
	c.t.Helper()
	c.close()
	socket, err := c.speaks.dial(c.address)
	if err != nil {
		c.t.Fatal(err)
	}
	c.client, c.socket = thrift.NewClient(c.speaks.config()), socket
}

func (c *caller) close() {
	if c.socket != nil {
		c.socket.Close()
	}
}

// service is a service's name, if the server wants to hear it.
func (c *caller) service(name string) string {
	if strings.HasPrefix(c.speaks.protocol, "multi") {
		return name
	}
	return ""
}

// test is the client stub for the next call.
func (c *caller) test() services.ThriftTestClient {
	if c.speaks.transport == "http" { // Apache's server ends the connection after each answer
		c.connect()
	}
	return services.ThriftTestClient{Client: c.client, Service: c.service("ThriftTest")}
}

// send sends what was called.
func (c *caller) send(_ int32, err error) {
	c.t.Helper()
	for err == nil && len(c.client.Output()) > 0 {
		var n int
		n, err = c.socket.Write(c.client.Output())
		c.client.Sent(n)
	}
	if err != nil {
		c.t.Fatal(err)
	}
}

// wait sends a call and waits for what comes of it.
func (c *caller) wait(seq int32, err error) thrift.Event {
	c.t.Helper()
	c.send(seq, err)
	buffer := make([]byte, 64<<10)
	for {
		if e, ok := c.client.Poll(); ok {
			return e
		}
		n, err := c.socket.Read(buffer)
		if c.client.Receive(0, buffer[:n]); err != nil {
			c.client.Closed(0)
		}
	}
}

// got checks a result.
func got[T any](c *caller, want T) func(T, error) {
	return func(is T, err error) {
		c.t.Helper()
		if err != nil || !reflect.DeepEqual(is, want) {
			c.t.Errorf("got %v, %v, expected %v", is, err, want)
		}
	}
}

// threw checks an exception.
func threw[T any, E interface {
	*T
	error
}](c *caller, err error, want T) {
	c.t.Helper()
	var is E
	if !errors.As(err, &is) || !reflect.DeepEqual(T(*is), want) {
		c.t.Errorf("got %v, expected %v", err, E(&want))
	}
}

// o is the default options, which every call here has.
var o thrift.Options

// cases are those of Apache's TestClient.py, in its order. Unlike there, the oneway
// calls do not ask the server to sleep.
var cases = []struct {
	name string
	try  func(c *caller)
}{
	{"testVoid", func(c *caller) {
		if err := services.ThriftTestTestVoidResult(c.wait(c.test().TestVoid(0, o))); err != nil {
			c.t.Error(err)
		}
	}},
	{"testString", func(c *caller) {
		for _, s := range []string{strings.Repeat("Python", 20), "", "\b\t\n/\\\\\r{}:パイソン\"", strings.Repeat("Žemaitėška, ᏣᎳᎩ, ⰔⰎⰑⰂⰡⰐⰠⰔⰍⰟ, ދިވެހިބަސް, 粵語\n", 20)} {
			got(c, s)(services.ThriftTestTestStringResult(c.wait(c.test().TestString(0, o, s))))
		}
	}},
	{"testMultiplexed", func(c *caller) {
		if c.service("SecondService") == "" {
			return
		}
		second := services.SecondServiceClient{Client: c.test().Client, Service: "SecondService"}
		got(c, `testString("foobar")`)(services.SecondServiceSecondtestStringResult(c.wait(second.SecondtestString(0, o, "foobar"))))
	}},
	{"testBool", func(c *caller) {
		for _, v := range []bool{true, false} {
			got(c, v)(services.ThriftTestTestBoolResult(c.wait(c.test().TestBool(0, o, v))))
		}
	}},
	{"testByte", func(c *caller) {
		for _, v := range []int8{63, -127} {
			got(c, v)(services.ThriftTestTestByteResult(c.wait(c.test().TestByte(0, o, v))))
		}
	}},
	{"testI32", func(c *caller) {
		for _, v := range []int32{-1, 0} {
			got(c, v)(services.ThriftTestTestI32Result(c.wait(c.test().TestI32(0, o, v))))
		}
	}},
	{"testI64", func(c *caller) {
		for _, v := range []int64{1, -34359738368} {
			got(c, v)(services.ThriftTestTestI64Result(c.wait(c.test().TestI64(0, o, v))))
		}
	}},
	{"testDouble", func(c *caller) {
		for _, v := range []float64{-5.235098235, 0, -1, -0.000341012439638598279} {
			bits := wire.Bits(math.Float64bits(v))
			got(c, bits)(services.ThriftTestTestDoubleResult(c.wait(c.test().TestDouble(0, o, bits))))
		}
	}},
	{"testBinary", func(c *caller) {
		var all []byte
		for i := range 256 {
			all = append(all, byte(i))
		}
		got(c, all)(services.ThriftTestTestBinaryResult(c.wait(c.test().TestBinary(0, o, all))))
	}},
	{"testStruct", func(c *caller) {
		got(c, zero)(services.ThriftTestTestStructResult(c.wait(c.test().TestStruct(0, o, zero))))
	}},
	{"testNest", func(c *caller) {
		nest := &services.Xtruct2{StructThing: zero}
		got(c, nest)(services.ThriftTestTestNestResult(c.wait(c.test().TestNest(0, o, nest))))
	}},
	{"testMap", func(c *caller) {
		m := stub.Map[int32, int32]{{Key: 0, Value: 1}, {Key: 1, Value: 2}, {Key: 2, Value: 3}, {Key: 3, Value: 4}, {Key: -1, Value: -2}}
		got(c, m)(services.ThriftTestTestMapResult(c.wait(c.test().TestMap(0, o, m))))
	}},
	{"testSet", func(c *caller) {
		set, err := services.ThriftTestTestSetResult(c.wait(c.test().TestSet(0, o, []int32{8, 1, 42})))
		slices.Sort(set) // Python's have an order of their own
		got(c, []int32{1, 8, 42})(set, err)
	}},
	{"testList", func(c *caller) {
		list := []int32{1, 4, 9, -42}
		got(c, list)(services.ThriftTestTestListResult(c.wait(c.test().TestList(0, o, list))))
	}},
	{"testEnum", func(c *caller) {
		got(c, services.NumberzFIVE)(services.ThriftTestTestEnumResult(c.wait(c.test().TestEnum(0, o, services.NumberzFIVE))))
	}},
	{"testTypedef", func(c *caller) {
		got(c, services.UserId(0xffffffffffffff))(services.ThriftTestTestTypedefResult(c.wait(c.test().TestTypedef(0, o, 0xffffffffffffff))))
	}},
	{"testMapMap", func(c *caller) {
		m, err := services.ThriftTestTestMapMapResult(c.wait(c.test().TestMapMap(0, o, 42)))
		for _, one := range m {
			slices.SortFunc(one.Value, func(a, b stub.Pair[int32, int32]) int { return int(a.Key - b.Key) })
		}
		want, _ := services.CrossTest{}.TestMapMap(42)
		slices.Reverse(want[1].Value)
		got(c, want)(m, err)
	}},
	{"testMulti", func(c *caller) {
		want := &services.Xtruct{StringThing: "Hello2", ByteThing: 74, I32Thing: 0xff00ff, I64Thing: 0xffffffffd0d0}
		got(c, want)(services.ThriftTestTestMultiResult(c.wait(c.test().TestMulti(0, o, want.ByteThing, want.I32Thing, want.I64Thing,
			stub.Map[int16, string]{{Key: 0, Value: "abc"}}, services.NumberzFIVE, 0xf0f0f0))))
	}},
	{"testException", func(c *caller) {
		throws := func(what string) error {
			return services.ThriftTestTestExceptionResult(c.wait(c.test().TestException(0, o, what)))
		}
		if err := errors.Join(throws("Safe"), throws("success")); err != nil {
			c.t.Error(err)
		}
		threw(c, throws("Xception"), services.Xception{ErrorCode: 1001, Message: "Xception"})
		threw(c, throws("TException"), thrift.ApplicationError{Code: thrift.InternalError, Text: "Internal error"})
	}},
	{"testMultiException", func(c *caller) {
		throws := func(what string) (*services.Xtruct, error) {
			return services.ThriftTestTestMultiExceptionResult(c.wait(c.test().TestMultiException(0, o, what, "foobar")))
		}
		_, err := throws("Xception")
		threw(c, err, services.Xception{ErrorCode: 1001, Message: "This is an Xception"})
		_, err = throws("Xception2")
		threw(c, err, services.Xception2{ErrorCode: 2002, StructThing: &services.Xtruct{StringThing: "This is an Xception2"}})
		got(c, &services.Xtruct{StringThing: "foobar"})(throws("success"))
	}},
	{"testOneway", func(c *caller) {
		c.send(c.test().TestOneway(0, o, 0))
	}},
	{"testOnewayThenNormal", func(c *caller) {
		c.send(c.test().TestOneway(0, o, 0))
		got(c, "Python")(services.ThriftTestTestStringResult(c.wait(c.test().TestString(0, o, "Python"))))
	}},
}

var zero = &services.Xtruct{StringThing: "Zero", ByteThing: 1, I32Thing: -3, I64Thing: -5}
