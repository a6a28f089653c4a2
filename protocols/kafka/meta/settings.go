package meta

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"
)

// Type is the type of a configuration entry, as numbered by Kafka's
// DescribeConfigs.
type Type int8

// The types.
const (
	Boolean Type = 1
	String  Type = 2
	Int     Type = 3
	Short   Type = 4
	Long    Type = 5
	Double  Type = 6
	List    Type = 7
)

// Source says where the value of an entry is from, as numbered by Kafka's
// DescribeConfigs.
type Source int8

// The sources.
const (
	TopicSource   Source = 1 // set for the topic
	BrokerSource  Source = 2 // set for this broker
	ClusterSource Source = 3 // set for all brokers
	StaticSource  Source = 4 // the broker's own configuration
	DefaultSource Source = 5
)

// A Key describes a configuration entry that we know.
type Key struct {
	Name    string
	Type    Type
	Default string
	// Broker is, for a topic's entry, the broker's entry that it defaults to.
	Broker string
	// Fixed entries of brokers cannot be altered while they run.
	Fixed bool
	// Common entries of brokers can be altered for all of them only.
	Common bool
	Doc    string

	min, max int64    // of a number
	one      []string // what the value, or each of a list's, can be
	only     bool     // it can be nothing but the default
	why      string   // the reason for only, or for the bounds
}

// Only reports whether the entry can be nothing but its default.
func (k *Key) Only() bool { return k.only }

// FindKey returns what we know of an entry of a topic or a broker, or nil.
func FindKey(kind Kind, name string) *Key {
	for _, keys := range [][]Key{Keys(kind), rareKeys(kind)} {
		if i, ok := slices.BinarySearchFunc(keys, name, func(k Key, name string) int { return cmp.Compare(k.Name, name) }); ok {
			return &keys[i]
		}
	}
	return nil
}

// Keys returns the entries that we know for topics or for brokers, by name, but
// for some that can be nothing but their default. They are not to be changed.
func Keys(kind Kind) []Key {
	switch kind {
	case TopicKind:
		return topicKeys
	case BrokerKind:
		return brokerKeys
	}
	return nil
}

func rareKeys(kind Kind) []Key {
	if kind == TopicKind {
		return rareTopicKeys
	}
	return nil
}

// AllKeys returns all entries that we know for topics or for brokers, by name.
func AllKeys(kind Kind) []Key {
	all := slices.Concat(Keys(kind), rareKeys(kind))
	sort.Slice(all, func(i, j int) bool { return all[i].Name < all[j].Name })
	return all
}

// Check says what is wrong with a value, in words for the client that sent it.
func (k *Key) Check(value string) error {
	_, err := k.Normal(value)
	return err
}

// Normal returns a value as it is kept and described, however it was written:
// " True" is "true", as Kafka has it. The error is that of Check.
func (k *Key) Normal(value string) (string, error) {
	normal, expected := k.read(strings.TrimSpace(value))
	switch {
	case expected != "":
		if k.why != "" {
			expected += ": " + k.why
		}
		//lint:ignore ST1005 Kafka's own words, which its clients are shown
		return "", fmt.Errorf("Invalid value %s for configuration %s: expected %s", value, k.Name, expected)
	case k.only && normal != k.Default:
		//lint:ignore ST1005 as above
		return "", fmt.Errorf("Configuration %s can only be %q here: %s", k.Name, k.Default, k.why)
	}
	return normal, nil
}

// read returns the normal form of a value, or what was expected.
func (k *Key) read(value string) (normal, expected string) {
	switch k.Type {
	case Boolean:
		if normal = strings.ToLower(value); normal != "true" && normal != "false" {
			return "", "true or false"
		}
		return normal, ""
	case Int, Short, Long:
		n, err := strconv.ParseInt(value, 10, 64)
		if err != nil || n < k.min || n > k.max {
			return "", fmt.Sprintf("a whole number from %d to %d", k.min, k.max)
		}
		return strconv.FormatInt(n, 10), ""
	case Double:
		normal, ok := readShare(value)
		if !ok {
			return "", "a number from 0 to 1"
		}
		return normal, ""
	}
	items := []string{value}
	if k.Type == List {
		items = SplitList(value)
	}
	if k.one != nil && (len(items) == 0 || slices.ContainsFunc(items, func(item string) bool { return !slices.Contains(k.one, item) })) {
		return "", strings.Join(k.one, ", ")
	}
	return strings.Join(items, ","), ""
}

// readShare reads a number from 0 to 1, "5e-1" as well, without floats. Its
// normal form has a point, with at least one digit on either side.
func readShare(value string) (normal string, ok bool) {
	number, exponent, scientific := strings.Cut(strings.ToLower(value), "e")
	shift := 0
	if scientific {
		var err error
		if shift, err = strconv.Atoi(exponent); err != nil || shift < -maxExponent || shift > maxExponent {
			return "", false
		}
	}
	whole, fraction, _ := strings.Cut(strings.TrimPrefix(number, "+"), ".")
	digits := whole + fraction
	if digits == "" || strings.Trim(digits, "0123456789") != "" {
		return "", false
	}
	digits = strings.Repeat("0", maxExponent) + digits + strings.Repeat("0", maxExponent)
	point := maxExponent + len(whole) + shift
	whole, fraction = strings.TrimLeft(digits[:point], "0"), strings.TrimRight(digits[point:], "0")
	if whole != "" && (whole != "1" || fraction != "") {
		return "", false
	}
	return cmp.Or(whole, "0") + "." + cmp.Or(fraction, "0"), true
}

// maxExponent bounds how far a number's point may be moved.
const maxExponent = 20

// Millionths returns a Double, given in its normal form, in millionths: at least 1 if it
// is not 0.
func Millionths(value string) int {
	whole, fraction, _ := strings.Cut(value, ".")
	n, _ := strconv.Atoi(whole + (fraction + "000000")[:6])
	if n == 0 && strings.Trim(fraction, "0") != "" {
		return 1
	}
	return n
}

// SplitList cuts the value of a List: items between commas, without spaces around.
func SplitList(value string) []string {
	var items []string
	for item := range strings.SplitSeq(value, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}

// A Value is what an entry could be, and why. Name is the entry that says so:
// for a topic's entry it may be the broker's that it defaults to.
type Value struct {
	Name, Value string
	Source      Source
}

// Values returns all that an entry could be, what counts first: Kafka's
// synonyms. For a topic's entry topic is its name. Broker is the one that asks,
// -1 for what all brokers agree on; static is its own configuration, by name.
func (m *Image) Values(k *Key, topic string, broker int32, static []Setting) []Value {
	var values []Value
	add := func(settings []Setting, name string, source Source) {
		if v, ok := findSetting(settings, name); ok {
			values = append(values, Value{name, v, source})
		}
	}
	name := k.Name
	if topic != "" {
		add(m.configs[Resource{TopicKind, topic}], name, TopicSource)
		if k.Broker == "" {
			return append(values, Value{name, k.Default, DefaultSource})
		}
		name = k.Broker
	}
	if broker >= 0 {
		add(m.configs[Resource{BrokerKind, strconv.Itoa(int(broker))}], name, BrokerSource)
	}
	add(m.configs[Resource{BrokerKind, ""}], name, ClusterSource)
	add(static, name, StaticSource)
	return append(values, Value{name, k.Default, DefaultSource})
}

// Value returns what an entry of a topic is, as Values, but without a list.
func (m *Image) Value(k *Key, topic string, broker int32, static []Setting) string {
	if v, ok := findSetting(m.configs[Resource{TopicKind, topic}], k.Name); ok {
		return v
	}
	if k.Broker == "" {
		return k.Default
	}
	if broker >= 0 {
		if v, ok := findSetting(m.configs[Resource{BrokerKind, strconv.Itoa(int(broker))}], k.Broker); ok {
			return v
		}
	}
	if v, ok := findSetting(m.configs[Resource{BrokerKind, ""}], k.Broker); ok {
		return v
	}
	if v, ok := findSetting(static, k.Broker); ok {
		return v
	}
	return k.Default
}
