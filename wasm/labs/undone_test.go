package labs

import "testing"

// A crash takes back a dead letter that the disk does not have yet, and leaves the others.
func TestDeadLettersAfterACrash(t *testing.T) {
	const (
		active = "queue/activemq refuse=3 receipts=false messages=3\n"
		rabbit = "queue/rabbitmq exchange=default bad=3 dead=true work=10ms messages=3 confirms=false\n"
		back   = "\n8s restart broker/0"
		gone   = "kept failed: 1 of 3 messages was published without a confirm and is gone: #2"
	)
	wantTold(t, [][2]string{
		{active + "1.880001s crash broker/0" + back, "worked-on failed: nobody ever finished 1 of 3 messages: #2"},
		{active + "1.880001s crash broker/0", "buried=0"},
		{active + "2s crash broker/0", "buried=1"},
		{active + "8s crash broker/0" + back, "buried=1"},
		{rabbit + "1.41s crash broker/0" + back, gone},
		{rabbit + "1.41s crash broker/0", gone},
		{rabbit + "7s crash broker/0", "dead=1"},
		{rabbit + "8s crash broker/0" + back, "dead=1"},
		{rabbit + "7s crash broker/0" + back + "\n9s send broker/0 stop", "dead=1"},
		{"queue/rabbitmq exchange=default bad=3 dead=true\n2s crash broker/0", "#2 in its queue, or in a consumer's hands"},
		{"queue/rabbitmq exchange=default bad=1 dead=true ack=false length=1 messages=3 consumers=1\n0s crash consumer/0\n7s crash broker/0" + back +
			"\n8s restart consumer/0\n10s send consumer/0 consume dead%20letters", "lost=0"},
	})
}

// Answers count as the disk has them, whether or not their broker comes back.
func TestAnswersAfterACrash(t *testing.T) {
	const (
		run  = "queue/activemq messages=2 answers=transaction"
		gone = "answered failed: #0 #1 were worked on, and the broker has no answer"
	)
	wantTold(t, [][2]string{
		{run + " persistent=false\n4s crash broker/0", gone},
		{run + " persistent=false\n4s crash broker/0\n5s restart broker/0", gone},
		{run + " store=false\n4s crash broker/0", gone},
		{run + "\n4s crash broker/0", "answered held: 2 messages were answered, each once"},
	})
}

// A crash takes back that a queue has dropped, given away or taken a message, unless the disk has that.
func TestQueuesAfterACrash(t *testing.T) {
	const (
		full  = "queue/rabbitmq exchange=default messages=2 length=1\n0s crash consumer\n"
		given = "queue/rabbitmq exchange=default messages=2 ack=false consumers=1 work=5s\n0s crash consumer\n2s restart consumer\n"
	)
	wantTold(t, [][2]string{
		{full + "900.001ms crash broker/0", "kept held: 0 of 2 messages were worked on, 1 lies in a queue, 1 has not arrived"},
		{full + "900.001ms crash broker/0\n1s crash producer\n2s restart broker/0", "dropped=0"},
		{full + "900.001ms crash broker/0\n2s restart broker/0", "dropped=1"},
		{full + "2s crash broker/0", "dropped=1"},
		{"queue/rabbitmq ttl=2s prefetch=4 consumers=1\n3.044s crash broker/0", "#1 thrown away by its queue"},
		{given + "2.5s crash broker/0\n3s crash consumer", "lost=0"},
		{given + "3s crash consumer\n9s crash broker/0", "lost=2"},
	})
}
