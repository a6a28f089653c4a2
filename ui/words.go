package ui

import (
	"fmt"
	"strings"

	"grapevine/wasm/api"
)

// Every text that Go's side of the page shows, in both languages, side by side so that they stay
// equal in what they say. Texts about a lab (titles, labels, claims) come from
// the engine in the same form.
var (
	wName     = api.Text{En: "Grapevine", Zh: "Grapevine"}
	wSubtitle = api.Text{En: "A playground for distributed communication", Zh: "分布式通信实验场"}

	// Loading and finished: a sentence and a next step. (While there is no Go
	// yet, and when the engine fails, boot.js and notice.js say so.)
	wLoading    = api.Text{En: "Fetching the simulator. Labs and parameters come in a moment.", Zh: "正在载入模拟器，实验和参数马上就来。"}
	wFirstClaim = api.Text{En: "Real protocols run here, in your browser.", Zh: "真实的协议就在浏览器中运行。"}
	wFinished   = api.Text{En: "Finished after %s.", Zh: "运行结束，历时 %s。"}
	wFinishNext = api.Text{En: "Now drag the timeline back, crash a node, and see what changes.", Zh: "把时间轴拖回去，让某个节点崩溃，看看结果有何不同。"}
	wAfterCrash = api.Text{En: "Now drag the timeline back to the crash, and see what followed from it.", Zh: "把时间轴拖回崩溃的那一刻，看看之后发生了什么。"}
	wWelcome    = api.Text{En: "Watch real protocols at work, here in your browser.", Zh: "在浏览器里观看真实协议的运行。"}
	wBeginWith  = api.Text{En: "Begin with", Zh: "可以从这里开始："}
	wBroken     = api.Text{En: "What should have held: %s", Zh: "本应做到：%s"}
	wWith       = api.Text{En: "With", Zh: "改成"}
	wWouldHold  = api.Text{En: " this would hold: %s", Zh: "，就能做到：%s"}
	wOn         = api.Text{En: "on", Zh: "开"}
	wOff        = api.Text{En: "off", Zh: "关"}
	wCutOff     = api.Text{En: "Stopped at %s: the run's time was up before all was done.", Zh: "运行在 %s 停止：时间到了，但事情还没有做完。"}
	wCutOffNext = api.Text{En: "Click a node to see what it still waits for, look at what the checks say in Measure, or choose parameters with which it gets done sooner.", Zh: "可以点击节点看它还在等什么，到“度量”里看检验结果，或换一组能更快做完的参数。"}
	wCutOffDown = api.Text{En: "A node that has crashed has left work undone, or others wait for it. Click a node and ask “Why?”, or drag the timeline back and restart that one.", Zh: "崩溃的节点还有事没做完，或者别的节点在等它。点击一个节点，问“为什么？”；也可以把时间轴拖回去，重启崩溃的节点。"}
	wInstant    = api.Text{En: "Finished after %s: with these delays nothing takes time.", Zh: "运行结束，历时 %s：按现在的延迟设置，整个过程不花时间。"}
	wInstantHow = api.Text{En: "Step goes through it event by event, and Sequence shows the order. To watch it in time, give the link or the work a delay.", Zh: "用“前进一个事件”逐步看，“时序”里能看到先后。想看过程，请给链路或处理设一点延迟。"}
	wOpening    = api.Text{En: "The new run is being prepared …", Zh: "正在准备新的运行……"}
	wSeeking    = api.Text{En: "On the way to %s.", Zh: "正在前往 %s。"}
	wSeekingHow = api.Text{En: "All that happens until then has to be run first; a large network takes a moment.", Zh: "要先运行完这一刻之前的全部过程，节点很多时请稍等。"}
	wBadLink    = api.Text{En: "This link cannot be read (%s). The nearest run was opened instead.", Zh: "链接无法读取（%s）。已改为打开最接近的一次运行。"}
	wDismiss    = api.Text{En: "Close this message", Zh: "关闭提示"}

	// The head.
	wFoldLeft   = api.Text{En: "Labs and parameters", Zh: "实验与参数"}
	wOtherLang  = api.Text{En: "中文", Zh: "English"}
	wTheme      = api.Text{En: "Theme", Zh: "配色"}
	wThemeAuto  = api.Text{En: "Auto", Zh: "自动"}
	wThemeLight = api.Text{En: "Light", Zh: "浅色"}
	wThemeDark  = api.Text{En: "Dark", Zh: "深色"}
	wPresent    = api.Text{En: "Present", Zh: "演示"}
	wPresentEnd = api.Text{En: "End presentation", Zh: "退出演示"}
	wHelp       = api.Text{En: "Help", Zh: "帮助"}
	wClose      = api.Text{En: "Close", Zh: "关闭"}

	// Labs and parameters.
	wLabs        = api.Text{En: "Labs", Zh: "实验"}
	wAllLabs     = api.Text{En: "All labs", Zh: "全部实验"}
	wFind        = api.Text{En: "Find by a word", Zh: "输入词语查找"}
	wNoLab       = api.Text{En: "No lab speaks of “%s”. Try a shorter word, in English or Chinese.", Zh: "没有找到与“%s”有关的实验。可以换一个更短的词，中文英文都行。"}
	wAsItBegins  = api.Text{En: "Default settings", Zh: "默认设置"}
	wAllParams   = api.Text{En: "Show all %d", Zh: "显示全部 %d 个"}
	wFewParams   = api.Text{En: "Show fewer", Zh: "只看主要的"}
	wPresets     = api.Text{En: "Worth trying", Zh: "预设场景"}
	wParams      = api.Text{En: "Parameters", Zh: "参数"}
	wDefaults    = api.Text{En: "Back to defaults", Zh: "恢复默认值"}
	wSeed        = api.Text{En: "Seed", Zh: "种子"}
	wSeedHelp    = api.Text{En: "All luck comes from the seed: the same seed gives the same run on every machine.", Zh: "一切随机性都来自种子：种子相同，在任何机器上都得到相同的运行。"}
	wNewLuck     = api.Text{En: "New luck", Zh: "换一个"}
	wRange       = api.Text{En: "from %s to %s", Zh: "%s 到 %s"}
	wScript      = api.Text{En: "What was done", Zh: "操作记录"}
	wScriptEmpty = api.Text{En: "Nothing yet. Click a node on the stage to crash it or cut it off.", Zh: "还没有操作。点击画面中的节点，可以让它崩溃或与别人断开。"}
	wTakeBack    = api.Text{En: "Play it without “%s”", Zh: "去掉“%s”再运行"}
	wTakenBack   = api.Text{En: "Now without “%s”.", Zh: "已去掉“%s”。"}
	wGoTo        = api.Text{En: "Go to %s", Zh: "跳到 %s"}

	// The sequence view.
	wSequenceTitle = api.Text{En: "Sequence: time runs down", Zh: "时序图：时间自上而下"}
	wSequenceCrowd = api.Text{En: "%s nodes are too many for a lane each. Pick one, on the stage or here, to see what it sends and receives.", Zh: "节点有 %s 个，不能每个都画一条竖线。请在网络图上或在这里选一个节点，看它收发了什么。"}
	wFirstLane     = api.Text{En: "Begin with %s", Zh: "先看 %s"}
	wPacketsOf     = api.Text{En: "Packets of %s", Zh: "只画 %s 收发的包"}
	wSpan          = api.Text{En: "Window", Zh: "时间窗"}
	wSpanAuto      = api.Text{En: "Auto", Zh: "自动"}
	wSpanAutoIs    = api.Text{En: "Auto: it follows the speed", Zh: "自动：随播放速度调整"}
	wZoomIn        = api.Text{En: "A shorter stretch of time", Zh: "缩短时间窗"}
	wZoomOut       = api.Text{En: "A longer stretch of time", Zh: "加长时间窗"}
	wWaits         = api.Text{En: "waits", Zh: "等待"}
	wWorks         = api.Text{En: "works", Zh: "执行"}
	wLostOrDown    = api.Text{En: "lost, or crashed", Zh: "丢失或崩溃"}
	wCopyOf        = api.Text{En: "copy", Zh: "重复包"}
	wPickLine      = api.Text{En: "Click a line: its causes and effects.", Zh: "点击一条线，看它的前因后果。"}
	wWholeRun      = api.Text{En: "All", Zh: "全程"}
	wWholeRunIs    = api.Text{En: "All of the run so far", Zh: "全程：从开始到现在"}
	wSaveSequence  = api.Text{En: "Save this diagram as an SVG file", Zh: "把这张图存为 SVG 文件"}
	wShowKinds     = api.Text{En: "Packets shown", Zh: "显示的数据包"}
	wLineage       = api.Text{En: "Thick: led to it. Blue: follows from it. Pale: neither.", Zh: "粗线：前因。蓝色：后果。淡色：无关。"}
	wLineageHere   = api.Text{En: "Thick: led to it. Blue: follows from it. Ways through other nodes are not known.", Zh: "粗线：前因。蓝色：后果。经过其他节点的因果没有记录。"}
	wWayOf         = api.Text{En: "Heavy: its events, and the packets that caused them.", Zh: "醒目的是它的经历，以及带来这些经历的数据包。"}
	wShowWay       = api.Text{En: "Zoom there", Zh: "放大到这里"}
	wFollowing     = api.Text{En: "The way of #%d", Zh: "#%d 的经历"}

	// What is wrong with a field.
	wNotWhole    = api.Text{En: "“%s” is not a whole number. Write digits only, such as 200.", Zh: "“%s”不是整数。请只写数字，例如 200。"}
	wNotPercent  = api.Text{En: "“%s” is not a percentage. Write a number, such as 10 or 2.5.", Zh: "“%s”不是百分数。请写一个数，例如 10 或 2.5。"}
	wNotDuration = api.Text{En: "“%s” is not a duration. Write a number and a unit: 1.5s, 20ms or 300us.", Zh: "“%s”不是时长。请写数字加单位：1.5s、20ms 或 300us。"}
	wOutside     = api.Text{En: "“%s” is outside the limits: from %s to %s.", Zh: "“%s”超出范围，应在 %s 到 %s 之间。"}
	wNotSeed     = api.Text{En: "“%s” is not a seed. Write a whole number from 0 up.", Zh: "“%s”不能作种子。请写 0 或更大的整数。"}
	wKeptRun     = api.Text{En: "The run goes on with the old value.", Zh: "运行仍使用原来的值。"}

	// The transport bar.
	wTransport  = api.Text{En: "Playback", Zh: "播放控制"}
	wPlay       = api.Text{En: "Play", Zh: "播放"}
	wPause      = api.Text{En: "Pause", Zh: "暂停"}
	wNextMoment = api.Text{En: "To the next moment that matters", Zh: "到下一个关键时刻"}
	wStep       = api.Text{En: "One event forward", Zh: "前进一个事件"}
	wRestart    = api.Text{En: "From the beginning", Zh: "从头播放"}
	wSpeed      = api.Text{En: "Speed", Zh: "速度"}
	wMaxSpeed   = api.Text{En: "Max", Zh: "最快"}
	wTimeline   = api.Text{En: "Time of the run", Zh: "运行时间"}
	wFolded     = api.Text{En: "From %s on the timeline is compressed: the rest of the run has no marks.", Zh: "从 %s 起时间轴被压缩：之后的运行没有标记。"}
	wTimeOf     = api.Text{En: "%s of %s", Zh: "%s，共 %s"}
	wEvents     = api.Text{En: "events", Zh: "事件"}
	wInFlight   = api.Text{En: "in flight", Zh: "传输中"}
	wPausedAt   = api.Text{En: "Paused at %s.", Zh: "已在 %s 处暂停。"}
	wAtTime     = api.Text{En: "At %s: ", Zh: "%s 时："}
	wRunIsAt    = api.Text{En: "The run is at %s.", Zh: "运行到 %s。"}
	wFailedAt   = api.Text{En: "failed at %s; %s", Zh: "%s 时不成立；%s"}
	wLegend     = api.Text{En: "Legend", Zh: "图例"}
	wPackets    = api.Text{En: "Packets", Zh: "数据包"}
	wColon      = api.Text{En: ": ", Zh: "："}
	wComma      = api.Text{En: ", ", Zh: "，"}
	wListSep    = api.Text{En: "; ", Zh: "；"}
	wFullStop   = api.Text{En: ".", Zh: "。"}
	wByState    = api.Text{En: "Nodes by state: %s.", Zh: "各状态的节点数：%s。"}
	wNodesIn    = api.Text{En: "%[2]s: %[1]d", Zh: "%[2]s：%[1]d 个"}

	// Panels.
	wPanels   = api.Text{En: "Panels", Zh: "面板"}
	wCode     = api.Text{En: "Code", Zh: "代码"}
	wInspect  = api.Text{En: "Inspect", Zh: "查看"}
	wSequence = api.Text{En: "Sequence", Zh: "时序"}
	wMeasures = api.Text{En: "Measure", Zh: "度量"}
	wLesson   = api.Text{En: "Lesson", Zh: "讲解"}
	wShare    = api.Text{En: "Share", Zh: "分享"}

	// The inspector.
	wInspectEmpty = api.Text{En: "Click a node to see what it knows, a packet to see its bytes, or a message such as #3 to see what became of it.", Zh: "点击节点，看它知道什么；点击数据包，看它的字节；点击 #3 这样的消息，看它的经历。"}
	wNodeField    = api.Text{En: "Node", Zh: "节点"}
	wNodeExample  = api.Text{En: "Name or number", Zh: "名称或编号"}
	wChoose       = api.Text{En: "Choose", Zh: "选择"}
	wNoSuchNode   = api.Text{En: "No node is called “%s”. The first one is %s, the last one %s.", Zh: "没有叫“%s”的节点。第一个是 %s，最后一个是 %s。"}
	wUp           = api.Text{En: "running", Zh: "运行中"}
	wCrashed      = api.Text{En: "crashed", Zh: "已崩溃"}
	wCutLine      = api.Text{En: "cut: at a bar, a line or a tint's edge", Zh: "已切断：断在杠、线或色块边缘"}
	wPaused       = api.Text{En: "paused", Zh: "已暂停"}
	wActions      = api.Text{En: "Do", Zh: "操作"}
	wAsks         = api.Text{En: " …", Zh: "……"} // behind the name of a button that has fields
	wImport       = api.Text{En: "Import %s …", Zh: "导入 %s……"}
	wExport       = api.Text{En: "Export %s", Zh: "导出 %s"}
	wToNetwork    = api.Text{En: "To the network", Zh: "对整个网络"}
	wPairUp       = api.Text{En: "Choose a second node", Zh: "再选一个节点"}
	wPairHelp     = api.Text{En: "to cut or slow the link between the two", Zh: "以便切断或减慢两者之间的链路"}
	wPickSecond   = api.Text{En: "Now click the second node.", Zh: "现在点击第二个节点。"}
	wCancel       = api.Text{En: "Cancel", Zh: "取消"}
	wLinkBetween  = api.Text{En: "Between %s and %s", Zh: "%s 与 %s 之间"}
	wState        = api.Text{En: "Memory", Zh: "内存"}
	wNoState      = api.Text{En: "Nothing to show just now.", Zh: "目前没有可显示的内容。"}
	wLostState    = api.Text{En: "A crashed node has lost its memory.", Zh: "节点崩溃后，内存内容全部丢失。"}
	wRecent       = api.Text{En: "Latest events", Zh: "最近事件"}
	wNoRecent     = api.Text{En: "Nothing has happened here yet.", Zh: "这里还没有发生过什么。"}
	wCompared     = api.Text{En: "Beside the run before", Zh: "与上一次运行对比"}
	wCompare      = api.Text{En: "Compare with the run before", Zh: "与上一次运行对比"}
	wComparing    = api.Text{En: "Playing both…", Zh: "正在运行两次……"}
	wAlike        = api.Text{En: "Both go alike from beginning to end.", Zh: "两次从头到尾完全一样。"}
	wAlikeUntil   = api.Text{En: "Both go alike until", Zh: "两次完全一样，直到"}
	wHere         = api.Text{En: "now", Zh: "这次"}
	wBefore       = api.Text{En: "before", Zh: "上次"}
	wNothingMore  = api.Text{En: "nothing more", Zh: "没有更多事件"}
	wShowBoth     = api.Text{En: "Show both", Zh: "并排显示两次运行"}
	wShowOne      = api.Text{En: "Show only the present run", Zh: "只显示这次运行"}
	wOpenBefore   = api.Text{En: "Open the run before", Zh: "打开上一次运行"}
	wShowAnswer   = api.Text{En: "Show the worked answer beside it", Zh: "并排看参考答案"}
	wYourCode     = api.Text{En: "your code", Zh: "你的代码"}
	wAnswer       = api.Text{En: "the worked answer", Zh: "参考答案"}
	wUnbroken     = api.Text{En: "Nothing has broken it so far.", Zh: "到现在为止一直成立。"}
	wAtTheEnd     = api.Text{En: "It is decided when the run ends.", Zh: "运行结束时才有结论。"}
	wNotSeen      = api.Text{En: "It has not happened yet.", Zh: "还没有出现过。"}
	wSoFar        = api.Text{En: "Not yet: %s", Zh: "还没做到：%s"}
	wHunt         = api.Text{En: "Find a run that breaks it", Zh: "找一个反例"}
	wHunting      = api.Text{En: "Other seeds, then faults: %d runs tried.", Zh: "换种子、加故障，已试 %d 次。"}
	wHunted       = api.Text{En: "Found after %d runs:", Zh: "试了 %d 次后找到："}
	wOpenIt       = api.Text{En: "open it", Zh: "打开这次运行"}
	wNotHunted    = api.Text{En: "None of %d runs breaks it, with other seeds and with faults.", Zh: "试了 %d 次，换种子、加故障，都没有一次做不到。"}
	wOdds         = api.Text{En: "When was it decided?", Zh: "从哪一刻起注定如此？"}
	wOddsRuns     = api.Text{En: "Played on with other luck: %d of %d runs.", Zh: "正在换运气继续运行：%d / %d 次。"}
	wOddsStopped  = api.Text{En: "Stopped after %d of %d runs.", Zh: "已停止，运行了 %d / %d 次。"}
	wRate         = api.Text{En: " %d a second.", Zh: "每秒 %d 次。"}
	wStop         = api.Text{En: "Stop", Zh: "停止"}
	wOddsAt       = api.Text{En: "At %s: ", Zh: "在 %s："}
	wOddsAlways   = api.Text{En: "From the beginning: with other luck, and without the script's faults, it has failed in all %d runs. What decides is ", Zh: "从一开始就是这样：换了运气、去掉操作记录里的故障，%d 次运行全都失败。起决定作用的是"}
	wOddsLuck     = api.Text{En: "Luck decides: from the beginning on it fails in %d %% of the runs.", Zh: "看运气：从一开始，就有 %d%% 的运行会失败。"}
	wOddsSettings = api.Text{En: "how it is set", Zh: "设置"}
	wOddsCode     = api.Text{En: "the nodes' program", Zh: "节点上的程序"}
	wOddsShown    = api.Text{En: "It shows at", Zh: "结果显现于"}
	wOddsSure     = api.Text{En: "With other luck it has failed in none of the runs from before that, and in all from then on.", Zh: "换了运气再试：从此前开始的一次也没失败，从此刻开始的每次都失败。"}
	wOddsRisen    = api.Text{En: "Since %s, the share of runs in which it fails has risen from %d %% to %d %%.", Zh: "自 %s 以来，失败的运行所占比例从 %d%% 升到了 %d%%。"}
	wOddsShare    = api.Text{En: "Share of runs in which it fails", Zh: "失败的运行所占比例"}
	wOddsFew      = api.Text{En: "The bars show how often the check has failed, in fewer than the %d runs from each instant that were planned.", Zh: "横条是检验失败的比例。每个时刻原定运行 %d 次，现在还不够。"}
	wOddsSoFar    = api.Text{En: "The bars show how often the check has failed so far, in few runs yet: they will change. In the end there are %d runs from each instant, with other luck and without the faults still to come.", Zh: "还在统计：横条是目前为止检验失败的比例，运行次数还少，比例会变。最后，每个时刻都会换运气继续运行 %d 次，并去掉之后才会发生的故障。"}
	wOddsHow      = api.Text{En: "From each instant the run was played on %d times, with other luck and without the faults still to come. The bars show how often the check failed.", Zh: "从每个时刻起，换运气继续运行 %d 次，并去掉之后才会发生的故障。横条表示检验失败的比例。"}
	wWhatBecame   = api.Text{En: "What became of #%d", Zh: "#%d 的经历"}
	wAhead        = api.Text{En: "Still to come:", Zh: "之后才发生的："}
	wWhatBecameAt = api.Text{En: "#%d at %s", Zh: "#%d 在 %s 的经历"}
	wStorySince   = api.Text{En: "The journal has room back to %s. For what came before, go back in time.", Zh: "事件记录只存得下 %s 以后的事。要看更早的，请把时间拖回去。"}
	wStoryMore    = api.Text{En: "The story goes on: only its first %d events are shown.", Zh: "后面还有：这里只列出最早的 %d 个事件。"}
	wNoStory      = api.Text{En: "Until now nobody speaks of #%d.", Zh: "到这一刻为止，还没有 #%d 的记录。"}
	wVisit        = api.Text{En: "Go to this instant", Zh: "跳到这一刻"}
	wTrace        = api.Text{En: "What became of it", Zh: "看它的经历"}
	wFollow       = api.Text{En: "Look at it, and ask why", Zh: "查看它，问问为什么"}
	wPacket       = api.Text{En: "Packet %d", Zh: "数据包 %d"}
	wSent         = api.Text{En: "Sent", Zh: "发出"}
	wDue          = api.Text{En: "Due", Zh: "到达"}
	wDied         = api.Text{En: "Lost", Zh: "丢失"}
	wFlying       = api.Text{En: "on its way", Zh: "传输中"}
	wDelivered    = api.Text{En: "delivered", Zh: "已送达"}
	wDropped      = api.Text{En: "did not arrive: %s", Zh: "没有送达：%s"}
	wForgotten    = api.Text{En: "The journal does not hold this packet: it is not sent yet, or was sent too long ago. Drag the timeline to when it is sent, or choose its node first.", Zh: "事件记录里没有这个数据包：它还没有发出，或者已经过去太久。可以把时间轴拖到它发出的那一刻，或先选择它的节点。"}
	wBytes        = api.Text{En: "Bytes (%d)", Zh: "字节（%d）"}
	wNoBytes      = api.Text{En: "No bytes to show: the packet is empty, or the journal no longer holds them.", Zh: "没有可显示的字节：数据包是空的，或者事件记录里已经没有它的字节。"}
	wMoreBytes    = api.Text{En: "Only the first %s of %s bytes are shown.", Zh: "只显示前 %s 个字节，共 %s 个。"}
	wFields       = api.Text{En: "Fields", Zh: "字段"}
	wWhy          = api.Text{En: "Why?", Zh: "为什么？"}
	wWhyNotYet    = api.Text{En: "Why not yet?", Zh: "为什么还没有？"}
	wBecause      = api.Text{En: "because", Zh: "因为"}
	wAndBecause   = api.Text{En: "and", Zh: "而且"}
	wCloseWhy     = api.Text{En: "Close this answer", Zh: "关闭这条解释"}
	wNoCause      = api.Text{En: "Nothing in the run led to it: it was so from the beginning, or was done from outside.", Zh: "运行里没有它的起因：要么一开始就是这样，要么是人为的操作。"}
	wChain        = api.Text{En: "Event by event", Zh: "逐个事件回溯"}
	wChainHelp    = api.Text{En: "The packets and timers before it, latest first.", Zh: "它之前的数据包和定时器，由近及远。"}
	wUnpick       = api.Text{En: "Let go", Zh: "取消选择"}
	wWaiting      = api.Text{En: "Asking the simulator …", Zh: "正在查询……"}
	wPickedNode   = api.Text{En: "%s chosen.", Zh: "已选择 %s。"}
	wPickedLink   = api.Text{En: "The link between %s and %s chosen.", Zh: "已选择 %s 与 %s 之间的链路。"}
	wDone         = api.Text{En: "%s, at %s.", Zh: "%s，时间 %s。"}

	// Measures.
	wMetrics   = api.Text{En: "Measured", Zh: "测量值"}
	wChecks    = api.Text{En: "Checks", Zh: "检验"}
	wHeld      = api.Text{En: "held", Zh: "成立"}
	wOpen      = api.Text{En: "open", Zh: "未定"}
	wFailed    = api.Text{En: "failed", Zh: "不成立"}
	wAlways    = api.Text{En: "always", Zh: "始终"}
	wFinally   = api.Text{En: "finally", Zh: "最终"}
	wSometimes = api.Text{En: "at some time", Zh: "至少出现一次"}
	wNoMetrics = api.Text{En: "Nothing has been measured yet. Press Play.", Zh: "还没有测量值，请按“播放”。"}
	wPercent   = api.Text{En: "%s %%", Zh: "%s%%"}
	wCycles    = api.Text{En: "%s cycles", Zh: "%s 轮"}
	wDigest    = api.Text{En: "Run digest", Zh: "运行摘要"}
	wDigestIs  = api.Text{En: "The digest sums up every event so far. The same run has the same digest on every machine.", Zh: "摘要概括了到目前为止的每一个事件。同样的运行，在任何机器上摘要都相同。"}

	// The lesson.
	wLessonWaits = api.Text{En: "Fetching the lesson …", Zh: "正在载入讲解……"}
	wNextLab     = api.Text{En: "The next lab:", Zh: "下一个实验："}
	wLessonNone  = api.Text{En: "The lesson could not be fetched. The playground works without it; try again when you are online.", Zh: "未能载入讲解。实验照常可用，联网后可再试。"}
	wTryAgain    = api.Text{En: "Try again", Zh: "重试"}

	// Its questions.
	wRight      = api.Text{En: "✓ Right", Zh: "✓ 正确"}
	wWrong      = api.Text{En: "✗ Not right", Zh: "✗ 不对"}
	wGraded     = api.Text{En: "Graded. ", Zh: "计分。"}
	wGradedIs   = api.Text{En: "Your first answer to each question counts. The lab is here to find out: try things before you answer.", Zh: "每道题以第一次选择为准。可以先在实验里试一试，再作答。"}
	wPractice   = api.Text{En: "Practice. ", Zh: "练习。"}
	wPracticeIs = api.Text{En: "This does not count: answer as often as you like.", Zh: "不计分，可以反复作答。"}
	wAnswered   = api.Text{En: "%[1]d of %[2]d answered, %[3]d right", Zh: "共 %[2]d 题，已答 %[1]d 题，答对 %[3]d 题"}
	wPlayToEnd  = api.Text{En: "Done when the run has been played to its end", Zh: "把运行播放到结束即算完成"}

	// Sharing.
	wShareLocal   = api.Text{En: "This page comes from your own machine, and so do the addresses here: others cannot open them. ./build.sh site DIR makes the site for any web host.", Zh: "这个页面来自你自己的电脑，下面的地址别人打不开。用 ./build.sh site DIR 生成整个网站，放到任意网页服务器上，就能分享给别人。"}
	wShareLink    = api.Text{En: "Link to this run", Zh: "这次运行的链接"}
	wShareLinkIs  = api.Text{En: "Whoever opens it sees the same run: parameters, seed and everything that was done.", Zh: "打开链接的人会看到同样的运行：参数、种子和所有操作都一样。"}
	wShareFrame   = api.Text{En: "For a course page", Zh: "嵌入课程网页"}
	wShareFrameIs = api.Text{En: "Paste this where the lab should appear. It needs no scripts. Where an editor takes frames away, a link to the run stays.", Zh: "把这段代码粘贴到要显示实验的位置，不需要脚本。如果平台去掉了嵌入框架，会留下指向这次运行的链接。"}
	wShareMore    = api.Text{En: "After autoplay you can add &show=stage for the picture alone, &show=all for the whole page with its lesson, or &locked so that nobody changes the run.", Zh: "可以在 autoplay 后面加上：&show=stage 只显示画面，&show=all 显示带讲解的完整页面，&locked 不允许更改这次运行。"}
	wShareEmbed   = api.Text{En: "For a page with scripts of its own", Zh: "嵌入自己编写的网页"}
	wShareEmbedIs = api.Text{En: "The same as an element: its attributes say what runs, and a script can change them.", Zh: "效果相同，但写成网页元素：运行内容由属性决定，脚本可以随时修改。"}
	wShareMarks   = api.Text{En: "For a gradebook", Zh: "计入课程成绩"}
	wShareMarksIs = api.Text{En: "Makes a package to upload to Moodle, Canvas or Blackboard. The lesson's questions give the mark.", Zh: "生成课件包，上传到 Moodle、Canvas 或 Blackboard，按讲解中的题目计分。"}
	wShareCmd     = api.Text{En: "On the command line", Zh: "在命令行运行"}
	wShareCmdIs   = api.Text{En: "Runs the same thing without a browser and prints the digest.", Zh: "不用浏览器，运行同样的内容并打印摘要。"}
	wCopy         = api.Text{En: "Copy", Zh: "复制"}
	wCopied       = api.Text{En: "Copied", Zh: "已复制"}
	wNotCopied    = api.Text{En: "Copying was not allowed: select the text and copy it yourself.", Zh: "浏览器不允许复制，请选中文字自行复制。"}

	wFiles        = api.Text{En: "As files", Zh: "保存为文件"}
	wFilesIs      = api.Text{En: "The picture as it stands, or the next ten seconds of it; what was measured, for a spreadsheet; the journal, for ShiViz.", Zh: "当前画面，或接下来十秒的录像；测量数据可用电子表格打开；事件记录可用 ShiViz 查看。"}
	wFilePNG      = api.Text{En: "Picture (PNG)", Zh: "图片（PNG）"}
	wFileSVG      = api.Text{En: "Picture (SVG)", Zh: "矢量图（SVG）"}
	wFileWebM     = api.Text{En: "Film (WebM)", Zh: "录像（WebM）"}
	wFileMeasures = api.Text{En: "Measures (CSV)", Zh: "测量值（CSV）"}
	wFileCurves   = api.Text{En: "Curves (CSV)", Zh: "曲线（CSV）"}
	wFileJournal  = api.Text{En: "Journal (ShiViz)", Zh: "事件记录（ShiViz）"}
	wFilming      = api.Text{En: "Filming for ten seconds…", Zh: "正在录制，共十秒……"}
	wNotSaved     = api.Text{En: "This browser cannot make such a file of this lab.", Zh: "这个浏览器无法把本实验存成这种文件。"}
	wNoSVG        = api.Text{En: "So many nodes are drawn as pixels, which make no SVG. Save a PNG instead.", Zh: "节点太多，是按像素画的，无法存成 SVG。请改存 PNG。"}
	wNoPictures   = api.Text{En: "The part of the page that saves pictures could not be fetched. Check the connection, and reload.", Zh: "页面中用来保存图片的部分无法下载。请检查网络连接，然后重新载入。"}

	// Help.
	wHelpTitle   = api.Text{En: "How to use this page", Zh: "使用方法"}
	wHelpStage   = api.Text{En: "Click a node or a packet to look inside. Drag the timeline to go back. Whatever you change is kept in the address: send it to a friend and both see the same run.", Zh: "点击节点或数据包可以查看内部。拖动时间轴可以回到过去。你的每次改动都记在地址里：把地址发给朋友，看到的就是同样的运行。"}
	wKeys        = api.Text{En: "Keys", Zh: "快捷键"}
	wKeySpace    = api.Text{En: "Space", Zh: "空格"}
	wKeyPlay     = api.Text{En: "play or pause", Zh: "播放或暂停"}
	wKeyMoment   = api.Text{En: "to the next moment that matters", Zh: "到下一个关键时刻"}
	wKeyStep     = api.Text{En: "one event forward", Zh: "前进一个事件"}
	wKeySpeed    = api.Text{En: "slower, faster", Zh: "减速、加速"}
	wKeyRestart  = api.Text{En: "from the beginning", Zh: "从头播放"}
	wKeyList     = api.Text{En: "through a list of events or fields", Zh: "在事件或字段的列表中移动"}
	wKeyHelp     = api.Text{En: "this help", Zh: "显示帮助"}
	wKeyEscape   = api.Text{En: "close or let go", Zh: "关闭或取消选择"}
	wSkip        = api.Text{En: "Skip to playback", Zh: "跳到播放控制"}
	wFamilyOther = api.Text{En: "More", Zh: "其他"}
)

type family struct {
	id   string
	name api.Text
}

// families names the groups of labs, by the part of a lab's ID before the '/'.
var families = []family{
	{"rpc", api.Text{En: "Remote calls", Zh: "远程调用"}},
	{"queue", api.Text{En: "Message queues", Zh: "消息队列"}},
	{"gossip", api.Text{En: "Multicast and gossip", Zh: "多播与 Gossip"}},
	{"city", api.Text{En: "All together", Zh: "三者合一"}},
	{"own", api.Text{En: "Write your own", Zh: "自己动手写"}},
}

// eventNames are the journal's kinds of events, by the engine's word.
var eventNames = map[string]api.Text{
	"send":    {En: "sent", Zh: "发出"},
	"copy":    {En: "copied", Zh: "重复"},
	"deliver": {En: "received", Zh: "收到"},
	"drop":    {En: "lost", Zh: "丢失"},
	"wake":    {En: "woke", Zh: "唤醒"},
	"start":   {En: "started", Zh: "启动"},
	"crash":   {En: "crashed", Zh: "崩溃"},
	"pause":   {En: "paused", Zh: "暂停"},
	"resume":  {En: "resumed", Zh: "恢复"},
	"note":    {En: "noted", Zh: "记下"},
	"order":   {En: "ordered", Zh: "命令"},
	"rule":    {En: "rule", Zh: "规则"},
	"stale":   {En: "came to nothing", Zh: "作废"},
	"read":    {En: "reads from disk", Zh: "读磁盘"},
	"write":   {En: "writes to disk", Zh: "写磁盘"},
	"sync":    {En: "wants it safe on disk", Zh: "要求落盘"},
	"device":  {En: "disk at work", Zh: "磁盘工作"},
	"lost":    {En: "lost from disk", Zh: "磁盘上丢失"},
}

// eventName is a kind of event in the page's language, or as it came.
func eventName(lang Lang, kind string) string {
	if name, ok := eventNames[kind]; ok {
		return say(lang, name)
	}
	return kind
}

// fieldNames are the names of packets' fields that have one of their own in Chinese
// textbooks. Others are identifiers of a protocol's specification, and stay as they are.
var fieldNames = map[string]string{
	"segment": "报文段", "segment header": "报文段首部", "datagram": "数据报", "datagram header": "数据报首部",
	"protocol": "协议", "zero": "补零", "flags": "标志", "length": "长度", "data": "数据", "stream": "流",
	"source port": "源端口", "destination port": "目的端口", "sequence number": "序号", "acknowledgement number": "确认号", "window": "窗口",
	"payload": "数据", "not understood": "无法解析",
}

// fieldName is what a packet's field is called; dots around it say that it is cut off.
func fieldName(lang Lang, name string) string {
	whole := strings.Trim(name, "… ")
	if chinese, ok := fieldNames[whole]; ok && lang == Chinese {
		return strings.Replace(name, whole, chinese, 1)
	}
	return name
}

// say is a text in one language, its %s filled in.
func say(lang Lang, t api.Text, args ...any) string {
	text := t.En
	if lang == Chinese && t.Zh != "" {
		text = t.Zh
	}
	if len(args) == 0 {
		return text
	}
	return fmt.Sprintf(text, args...)
}

// fill is a text with its %s filled in, in both languages.
func fill(t api.Text, args ...any) *api.Text {
	return &api.Text{En: fmt.Sprintf(t.En, args...), Zh: fmt.Sprintf(t.Zh, args...)}
}

// starts are where somebody begins who has never been here.
var starts = []struct {
	link string
	name api.Text
}{
	{"rpc/call", api.Text{En: "a remote call", Zh: "一次远程调用"}},
	{"queue/kafka-replicas?partitions=1&acks=1&every=100ms&records=80&do=5s+slow+broker/0+to+broker/1-2+500ms;6s+crash+broker/0;8s+heal;12s+restart+broker/0", api.Text{En: "a queue that loses messages", Zh: "一个会丢消息的队列"}},
	{"gossip/rumor", api.Text{En: "a rumour", Zh: "一则谣言"}},
}
