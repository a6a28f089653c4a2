package tidy

import (
	"fmt"
	"path"
	"strings"
	"unicode/utf8"
)

// glossary is one Chinese word for each thing, and the words that must not stand
// in its place. except has longer words that contain one of those and are fine.
// Both are lists, separated by spaces.
var glossary = []struct{ english, say, avoid, except string }{
	{"stub", "存根", "桩", ""},
	{"serialize", "序列化", "编组 翻译", ""},
	{"reply", "应答", "答复 回复", ""},
	{"register", "注册", "登记", ""},
	{"handler", "处理函数", "处理器", ""},
	{"streaming call", "流式调用", "流调用", ""},
	{"compact protocol", "紧凑协议", "压缩协议", ""},
	{"failover", "失败自动切换", "失败转移", ""},
	{"least active", "最少活跃优先", "最少活跃", "最少活跃优先"},

	{"broker", "代理", "中间人 经纪人", ""},
	{"partition of a topic", "分区", "车道", ""},
	{"owner of a partition", "负责它的消费者", "主人", ""},
	{"leader of a partition", "主副本", "首领 领导者", ""},
	{"follower", "次级副本", "跟随者", ""},
	{"epoch", "纪元", "届", ""},
	{"unclean election", "非同步副本当选", "不干净的选举", ""},
	{"rebalance", "重平衡", "重新平衡", ""},
	{"generation", "代次", "代号", ""},
	{"before or after the high watermark", "高水位之前、之后", "高水位以下 高水位之外", ""},
	{"random write", "随机写", "到处写", ""},
	{"abort", "中止", "撤回", ""},
	{"exchange", "交换器", "交换机", ""},
	{"channel", "信道", "通道 频道", ""},
	{"quorum queue", "仲裁队列", "法定人数队列", ""},

	{"gossip", "Gossip", "闲聊 流言 八卦", ""},
	{"anti-entropy", "反熵传播", "反熵", "反熵传播"},
	{"removed", "愈除", "免疫 病原", ""},
	{"incarnation number", "实例号", "化身 转世", ""},

	{"crash", "崩溃、停机", "死 倒下 前一世", "死信 死锁 死亡证书"},
	{"alive", "存活、运行中", "活着", ""},
	{"check", "检验", "检查", "检查网络连接"},
	{"preset", "预设场景、预设", "试试看", ""},
}

// checkChinese holds every text for readers to the glossary.
func checkChinese(t *tree) []finding {
	return t.eachLine(func(name, line string) string {
		if within(path.Dir(name), "tests") || strings.HasSuffix(name, "_test.go") || strings.HasSuffix(name, ".test.js") {
			return ""
		}
		if utf8.RuneCountInString(line) == len(line) { // ASCII only, as most lines are
			return ""
		}
		for _, g := range glossary {
			rest := line
			for _, fine := range strings.Fields(g.except) {
				rest = strings.ReplaceAll(rest, fine, "")
			}
			for _, word := range strings.Fields(g.avoid) {
				if strings.Contains(rest, word) {
					return fmt.Sprintf("“%s” for %q: our texts say “%s”; say so too, or list a longer word that means something else as an exception in tests/tidy/chinese.go",
						word, g.english, g.say)
				}
			}
		}
		return ""
	})
}
