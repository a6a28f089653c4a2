package hessian

import "strconv"

// trusted is the most items that are allocated ahead, whatever length a body announces.
const trusted = 32

// define reads what a class is called and what its fields are, behind a C.
func (d *Decoder) define(at int) {
	d.begin("class definition", at)
	c := class{name: d.wantText("a class's name")}
	d.part("class", at, c.name)
	at = d.at
	n := d.count("the number of a class's fields")
	d.numberPart("fields", at, n)
	c.fields = make([]string, 0, min(n, trusted))
	for ; n > 0 && d.err == nil; n-- {
		at = d.at
		name := d.wantText("a field's name")
		d.part("field", at, name)
		c.fields = append(c.fields, name)
	}
	d.classes = append(d.classes, c)
	d.end(c.name)
}

func (d *Decoder) wantText(what string) string {
	at := d.at
	c := d.code()
	if !isText(c) {
		d.fail(at, "%#02x, where %s was expected", c, what)
		return ""
	}
	return d.text(c)
}

// class reads the class of a list or a map, or the number of one that was there.
func (d *Decoder) class() string {
	at := d.at
	c := d.code()
	if isText(c) {
		name := d.text(c)
		d.types = append(d.types, name)
		return name
	}
	if !isInt(c) {
		d.fail(at, "%#02x, where the class of a list or a map was expected", c)
		return ""
	}
	n := int(d.int(c))
	if n < 0 || n >= len(d.types) {
		d.fail(at, "number %d of the classes of lists and maps, of which there were %d", n, len(d.types))
		return ""
	}
	return d.types[n]
}

// more says whether something stands before the Z that ends a map or a list.
func (d *Decoder) more() bool {
	if d.err != nil {
		return false
	}
	if d.at == len(d.s) {
		d.take(1)
		return false
	}
	if d.s[d.at] != 'Z' {
		return true
	}
	d.take(1)
	d.part("end", d.at-1, "")
	return false
}

// item reads one more value into v's.
func (d *Decoder) item(v *Value, name string, depth int) {
	v.Items = append(v.Items, Value{})
	d.read(&v.Items[len(v.Items)-1], name, depth+1)
}

func (d *Decoder) beginMap(v *Value, name string, at int, c byte) {
	d.refs++
	d.begin(name, at)
	v.Kind = MapKind
	if c == 'M' {
		v.Class = d.class()
	}
	d.part("map", at, v.Class)
}

func (d *Decoder) readMap(v *Value, name string, at int, c byte, depth int) {
	d.beginMap(v, name, at, c)
	for d.more() {
		d.item(v, "key", depth)
		d.item(v, "value", depth)
	}
	d.end(v.Class)
}

// Pairs reads a map of texts without keeping it: each is called with every key
// and its value. Numbers and booleans become texts, of a list its first item counts, and the
// rest is "". What is no map has no pairs.
func (d *Decoder) Pairs(name string, each func(key, value string)) {
	if d.at == len(d.s) || d.s[d.at] != 'H' && d.s[d.at] != 'M' {
		d.Named(name)
		return
	}
	var v, key, value Value
	at := d.at
	d.beginMap(&v, name, at, d.code())
	for d.more() {
		key, value = Value{}, Value{}
		d.read(&key, "key", 1)
		if d.read(&value, "value", 1); d.err == nil {
			each(key.plain(), value.plain())
		}
	}
	d.end(v.Class)
}

func (v *Value) plain() string {
	switch v.Kind {
	case BoolKind:
		return strconv.FormatBool(v.Bits != 0)
	case IntKind, LongKind:
		return strconv.FormatInt(v.Number(), 10)
	case ListKind:
		if len(v.Items) > 0 {
			return v.Items[0].plain()
		}
	}
	return v.Text
}

func (d *Decoder) readList(v *Value, name string, at int, c byte, depth int) {
	d.refs++
	d.begin(name, at)
	v.Kind = ListKind
	if c == 'U' || c == 'V' || 0x70 <= c && c <= 0x77 {
		v.Class = d.class()
	}
	if c == 'U' || c == 'W' {
		d.part("list", at, v.Class)
		for d.more() {
			d.item(v, "item", depth)
		}
		d.end(v.Class)
		return
	}
	n := int(c & 7)
	if c < 0x70 {
		n = d.count("a list's length")
	}
	d.numberPart("list of", at, n)
	v.Items = make([]Value, 0, min(n, trusted))
	for ; n > 0 && d.err == nil; n-- {
		d.item(v, "item", depth)
	}
	d.end(v.Class)
}

func (d *Decoder) readObject(v *Value, name string, at int, c byte, depth int) {
	d.refs++
	d.begin(name, at)
	n := int(c) - 0x60
	if c == 'O' {
		n = int(d.wantInt("a class definition's number"))
	}
	if n < 0 || n >= len(d.classes) {
		d.fail(at, "an object of class definition number %d, of which there were %d", n, len(d.classes))
		return
	}
	class := &d.classes[n]
	v.Kind, v.Class, v.Names = ObjectKind, class.name, class.fields
	d.part("object of", at, class.name)
	v.Items = make([]Value, 0, min(len(v.Names), trusted))
	for _, field := range v.Names {
		if d.err != nil {
			break
		}
		d.item(v, field, depth)
	}
	d.end(v.Class)
}
