package own

import (
	"regexp"
	"slices"
	"strings"

	"grapevine/wasm/lab"
)

// Which runs the corrections touch that several labs have. Those of one lab are beside its table.

// runsAnswer is the Touches of a change to a lab's worked answer.
func runsAnswer(v lab.Values, _ []lab.Action) bool { return v.Choice("program") == "answer" }

// mayAskNothing is the Touches of the correction that fails a run without requests: all checks held there.
func mayAskNothing(_ lab.Values, script []lab.Action) bool {
	return slices.ContainsFunc(script, func(a lab.Action) bool {
		return a.At <= starts && (strings.HasPrefix(a.Do, "crash c") || strings.HasPrefix(a.Do, "pause c"))
	})
}

// Code that may leave holes in an array, and code after which the interpreter may overlook them.
const (
	makesHoles     = `\w\[.+\]\s*[?|]*=[^=]|\bdelete \w|\bArray\(`
	miscountsHoles = `\.(map|pop)\(|\.length\s*=[^=]`
)

// misread has, for each fault of the interpreter's that older runs may have met, what such code has in it.
var misread = [][]string{
	// A break or continue in a branch such as that of if (false): other parts were skipped, or the interpreter failed.
	{`\bif\s*\([\s!(]*(true|false|null|\d+\s*[)&|])|(\bwhile\s*\(|;)\s*(false|0)\b`, `\b(break|continue)\b`},
	// A set made of a list with holes: the interpreter failed.
	{`\bnew Set\(\s*[^\s)]`, miscountsHoles, makesHoles},
}

// mayBeMisread is the Touches of their correction.
func mayBeMisread(_ lab.Values, script []lab.Action) bool { return hasCode(script, misread...) }

// mayMisreadChainOrHole is the Touches of the correction to optional calls with a spread, and to holes in arrays.
func mayMisreadChainOrHole(_ lab.Values, script []lab.Action) bool {
	return hasCode(script,
		// none?.f(...await a) spoiled the expression around it, as did none?.f(...a).#x; delete o?.f(...a).x did nothing.
		[]string{`\?\.`, `[(,]\s*\.\.\.`, `\b(await|yield|delete)\b|\.#`},
		// These did not read a hole as undefined.
		[]string{`\.includes\(\s*(undefined|void)\b|\.(toReversed|toSorted|toSpliced|with)\(`, miscountsHoles, makesHoles})
}

// mayHaveHalves is the Touches of two corrections to lone halves of surrogate pairs, which were taken for U+FFFD:
// in IDs, keys and values, and later in the JSON that code reads.
func mayHaveHalves(_ lab.Values, script []lab.Action) bool {
	return hasCode(script, []string{`fromCharCode|fromCodePoint|\\u|[\x{FFFD}-\x{10FFFF}]`})
}

// mayAskService is the Touches of two corrections to the services: they take a missing value, from or to
// for null, and later they send an error in the place of an answer that is too long.
func mayAskService(_ lab.Values, script []lab.Action) bool { return hasCode(script, []string{`-kv\b`}) }

// mayParseWithNull is the Touches of the correction to JSON.parse(text, null), which threw.
func mayParseWithNull(_ lab.Values, script []lab.Action) bool {
	return hasCode(script, []string{`\bparse\b`, `\bnull\b`})
}

// mayAskInTwoLives gives the Touches of the correction by which rpc counts on when a node's code begins anew:
// it took answers to the earlier life for its own. The task's name is that of its programs.
func mayAskInTwoLives(task string) func(lab.Values, []lab.Action) bool {
	return func(v lab.Values, script []lab.Action) bool {
		anew := slices.ContainsFunc(script, func(a lab.Action) bool {
			return strings.HasPrefix(a.Do, "restart n") || strings.HasPrefix(a.Do, "send n") && a.At > 0
		})
		return anew && (strings.Contains(program(task+"."+v.Choice("program")), "rpc(") || hasCode(script, []string{`\brpc\b`}))
	}
}

// codeNames gives the Touches of a correction that concerns only code with this word in it.
func codeNames(word string) func(lab.Values, []lab.Action) bool {
	return func(_ lab.Values, script []lab.Action) bool { return hasCode(script, []string{word}) }
}

// hasCode reports whether a script has a program with all the parts of one of the patterns.
func hasCode(script []lab.Action, patterns ...[]string) bool {
	return slices.ContainsFunc(script, func(a lab.Action) bool {
		_, packed, _ := strings.Cut(a.Do, " "+orderProgram+" ")
		code, err := unpack(packed)
		lacks := func(part string) bool { return !regexp.MustCompile(part).MatchString(code.Source) }
		return err == nil && slices.ContainsFunc(patterns, func(parts []string) bool { return !slices.ContainsFunc(parts, lacks) })
	})
}
