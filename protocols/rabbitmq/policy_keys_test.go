package rabbitmq

import (
	"strings"
	"testing"
)

// What a queue is made with cannot be changed by a policy, as with RabbitMQ.
func TestPoliciesLeaveWhatQueuesAreMadeWith(t *testing.T) {
	for key, value := range map[string]string{"max-priority": "5", "queue-type": `"quorum"`, "single-active-consumer": "true"} {
		_, err := ReadDefinitions([]byte(`{"policies": [{"name": "p", "pattern": "", "definition": {"` + key + `": ` + value + `}}]}`))
		if err == nil || !strings.Contains(err.Error(), "x-"+key) {
			t.Errorf("%s: the error is %v, expected one that names the argument", key, err)
		}
	}
}
