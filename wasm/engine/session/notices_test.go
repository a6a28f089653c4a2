package session

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// What a link gets wrong is said in both languages, and neither quotes the other.
func TestNoticesSpeakBothLanguages(t *testing.T) {
	for link, want := range map[string]api.Text{
		"test/ring?x=1":                       {En: "“x=1” was left out: this lab has no parameter \"x\"", Zh: "“x=1”已忽略：这个实验没有参数 \"x\""},
		"test/ring?n=1000000":                 {En: "it is outside 2 to ", Zh: "超出了 2 到 "},
		"test/ring?n=many":                    {En: "expected a whole number", Zh: "之间的整数"},
		"test/ring?do=1s+burn+node/0":         {En: "expected crash, restart", Zh: "操作要写成“crash node/0”这样"},
		"test/ring?seed=-1":                   {En: "could not be read in full: The link's seed is", Zh: "没有完全读懂，已打开最接近的实验：链接里的种子是"},
		"test/ring?n=3&n=4":                   {En: "The link sets n more than once: the last value counts.", Zh: "以最后的值为准。"},
		"test/ring?do=1s+heal;9000h+heal":     {En: "does not happen: 1 in the script, the first is “9000h0m0s heal”", Zh: "之后的操作不会发生：脚本里有 1 个"},
		"test/ring?do=1s+lose+node+node+5%25": {En: "“1s lose node node 5%” counts once", Zh: "运行结果可能不同"},
		"test/ring?do=1s+cut+node":            {En: "“1s cut node” touches no packet", Zh: "不影响任何数据包"},
		"test/ring?do=1s+restart+node/1":      {En: "“1s restart node/1” does nothing: only what has crashed is restarted. Write “crash node/1”", Zh: "不起作用"},
		"test/ring?do=1s+crash+node/1;2s+restart+node;3s+restart+node/0": {En: "“3s restart node/0” does nothing", Zh: "不起作用"},
		"test/ring?do=0s+send+n+program+XY89":                            {En: "The program was left out: ", Zh: "这段程序已忽略："},
		"test/ring?t=9000h":                                              {En: "The link leads to 9000h0m0s, and the run ends at ", Zh: "现在显示的是结尾"},
		"test/rung":                                                      {En: "There is no lab", Zh: "这里没有名为"},
	} {
		p := newPage(t)
		p.session.OpenLink(link)
		notices := latest[api.Opened](p).Notices
		if len(notices) != 1 || !strings.Contains(notices[0].En, want.En) || !strings.Contains(notices[0].Zh, want.Zh) ||
			strings.Contains(notices[0].Zh, "expected") {
			t.Errorf("%s: %q, expected %q", link, notices, want)
		}
	}
}

// A link can have a thousand mistakes; the page names the first ones and counts the rest.
func TestManyMistakesAreCounted(t *testing.T) {
	p := newPage(t)
	p.session.OpenLink("test/ring?do=" + strings.Repeat("1s+burn;", 100))
	notices := latest[api.Opened](p).Notices
	if len(notices) != 6 || notices[5].En != "95 more were left out." {
		t.Errorf("%d notices, the last is %v", len(notices), notices[len(notices)-1])
	}
}
