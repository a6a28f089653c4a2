package own

import (
	"fmt"
	"slices"
	"strings"

	"grapevine/wasm/lab"
)

// Adya's G1c, as far as it is seen without knowing in which order a key's values came:
// transactions have read from one another in a circle. Each would have to be committed
// before the next one.

// reading says that the transaction by has read a value that from wrote.
type reading struct{ from, by *op }

// circle finds transactions of which each has read what the next one wrote, and the last
// one what the first wrote; nil: there are none.
func circle(readings []reading) []*op {
	from := map[*op][]*op{} // only looked up
	for _, r := range readings {
		from[r.by] = append(from[r.by], r.from)
	}
	done := map[*op]bool{}
	var way []*op
	var walk func(o *op) []*op
	walk = func(o *op) []*op {
		if i := slices.Index(way, o); i >= 0 {
			return slices.Clone(way[i:])
		}
		if done[o] {
			return nil
		}
		way = append(way, o)
		for _, next := range from[o] {
			if found := walk(next); found != nil {
				return found
			}
		}
		way, done[o] = way[:len(way)-1], true
		return nil
	}
	for _, r := range readings {
		if found := walk(r.by); found != nil {
			return found
		}
	}
	return nil
}

// inACircle puts such a circle into words.
func inACircle(ops []*op) lab.Text {
	var en, zh []string
	for i, o := range ops {
		next := ops[(i+1)%len(ops)]
		en, zh = append(en, fmt.Sprintf("#%d from #%d", o.number, next.number)), append(zh, fmt.Sprintf("#%d 读了 #%d 写的", o.number, next.number))
	}
	return lab.Text{
		En: "transactions have read from one another in a circle, so none can have been first: " + strings.Join(en, ", "),
		Zh: "事务互相读取，绕成了一圈，谁都不可能最先提交：" + strings.Join(zh, "，"),
	}
}
