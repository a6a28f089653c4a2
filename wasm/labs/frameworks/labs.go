package frameworks

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/dubbo"
	"grapevine/wasm/labs/thrift"
)

// Labs are those that one program of the site plays: the comparison needs nearly all the code
// of the labs about Thrift and Dubbo.
var Labs = slices.Concat(thrift.Labs, dubbo.Labs, []*lab.Lab{&Frameworks})
