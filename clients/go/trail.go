package kanban

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	maxParents   = 16
	maxShort     = 255 // bytes of a trace context; a foreign sender's header may have any length
	receiptType  = "application/vnd.aion.receipt+json"
	progressType = "application/vnd.aion.progress+json"
)

// trail is where a kanban comes from: what the properties and headers of its message say.
type trail struct {
	id          string
	named       bool // the sender has given it its id; a new one can't be known again
	flow        string
	parents     []string
	sender      string
	traceparent string
	sent        int64  // or else when it came, in microseconds since the epoch
	timer       string // name of the timer whose call it is
}

// millis is the kanban's own time, since the epoch.
func (t trail) millis() int64 {
	if began, found := timeOfID(t.flow); found {
		return began
	}
	return t.sent / 1000
}

func readTrail(d amqp.Delivery, now time.Time) trail {
	t := trail{id: d.MessageId, named: d.MessageId != "", flow: d.CorrelationId, sender: d.AppId}
	if !t.named {
		t.id = newID(now)
	}
	if t.flow == "" {
		t.flow = t.id
	}
	if traceparent, _ := d.Headers["traceparent"].(string); len(traceparent) <= maxShort {
		t.traceparent = traceparent
	}
	if t.sent, _ = d.Headers["aion-sent"].(int64); t.sent <= 0 {
		t.sent = now.UnixMicro()
	}
	t.timer, _ = d.Headers[timerHeader].(string)
	parents, _ := d.Headers["aion-parent"].(string)
	for _, parent := range strings.Split(parents, ",") {
		if parent = strings.TrimSpace(parent); parent != "" && len(t.parents) < maxParents {
			t.parents = append(t.parents, parent)
		}
	}
	return t
}

// place sets what the queue knows better than the sender.
func (e Environment) place(k *Kanban) {
	k.ProcessNumber = int32(e.Number)
	if e.Device != "" {
		k.NextDeviceName = e.Device
	}
}

// publishing makes the properties of what this instance sends.
func (e Environment) publishing(contentType string, body []byte, sent time.Time) amqp.Publishing {
	return amqp.Publishing{
		ContentType:  contentType,
		DeliveryMode: amqp.Persistent,
		AppId:        e.Service,
		Headers:      amqp.Table{"aion-number": int32(e.Number), "aion-sent": sent.UnixMicro()},
		Body:         body,
	}
}

// first makes the message of a kanban that begins a flow.
func (e Environment) first(id string, body []byte, sent time.Time) amqp.Publishing {
	message := e.publishing(jsonType, body, sent)
	message.MessageId, message.CorrelationId = id, id
	return message
}

// next makes the message of an output of the kanban with this trail.
func (e Environment) next(parent trail, ordinal int, body []byte, entered, left, sent time.Time) amqp.Publishing {
	message := e.publishing(jsonType, body, sent)
	message.MessageId = derivedID(parent.id, e.Service, e.Number, ordinal)
	message.CorrelationId = parent.flow
	message.Headers["aion-parent"] = parent.id
	message.Headers["aion-entered"] = entered.UnixMicro()
	message.Headers["aion-left"] = left.UnixMicro()
	if parent.traceparent != "" {
		message.Headers["traceparent"] = parent.traceparent
	}
	return message
}

// route is the routing key of something finished. A number without a binding would make a known key take the default
// entry: it is refused.
func (e Environment) route(k *Kanban) (string, error) {
	if k.ProcessNumber == 0 {
		k.ProcessNumber = int32(e.Number)
	}
	number := int(k.ProcessNumber)
	if number != e.Number && (number < 1 || number > e.Scale) {
		has := "number " + strconv.Itoa(e.Number) + " here"
		if e.Scale > 0 {
			has = "the numbers 1 to " + strconv.Itoa(e.Scale)
		}
		return "", bad("the kanban has processNumber %d, but %s has %s; leave processNumber 0", number, e.Service, has)
	}
	key := finishedKey(k.ConnectionKey, number, k.NextDeviceName, e.Device)
	if len(key) > maxRoutingKey {
		return "", bad("connection key and device make a routing key of %d bytes, AMQP's limit is %d; make them shorter",
			len(key), maxRoutingKey)
	}
	return key, nil
}

func (e Environment) name() string { return instanceName(e.Service, e.Number) }

// receipt is what the log is told of a kanban that was handled without an output.
type receipt struct {
	ID          string `json:"id"`
	Flow        string `json:"flow"`
	Parent      string `json:"parent"`
	Entered     int64  `json:"entered"`
	Left        int64  `json:"left"`
	Traceparent string `json:"traceparent,omitempty"`
}

func (e Environment) receipt(t trail, entered, left time.Time) receipt {
	return receipt{
		ID: derivedID(t.id, e.Service, e.Number, 0), Flow: t.flow, Parent: t.id,
		Entered: entered.UnixMicro(), Left: left.UnixMicro(), Traceparent: t.traceparent,
	}
}

func failedOften(attempts int, last error) string {
	return fmt.Sprintf("its handler failed %d times; last error: %v", attempts, last) + causedBy(last) + outageHint(last)
}
