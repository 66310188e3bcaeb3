package kanban

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	maxReason = 4_000 // AMQP requires all headers to fit into one frame of 128 KiB
	// If the headers are too large in total, at most fewHeaders are kept. Strings longer than smallHeader are dropped, and so are all byte
	// arrays, tables and lists.
	smallHeader = 255
	fewHeaders  = 50
)

// deadMessage is a kanban for the dead-letter queue: the original message plus the reason. If RabbitMQ rejects it, it is shrunk, so that it
// does not block the kanban behind it.
type deadMessage struct {
	env         Environment
	id          string
	came        amqp.Delivery
	reason      string
	note        string
	now         time.Time
	cut, stored bool
}

func newDeadMessage(env Environment, k *held, reason string, now time.Time) *deadMessage {
	return &deadMessage{env: env, id: k.id, came: k.message, reason: reason, now: now}
}

func (m *deadMessage) publishing() amqp.Publishing {
	headers := amqp.Table{}
	for name, value := range m.came.Headers {
		headers[name] = value
	}
	reason := m.reason
	if room := maxReason - len(m.note); len(reason) > room {
		const more = " ..."
		reason = strings.ToValidUTF8(reason[:room-len(more)], "") + more
	}
	headers["aion-dead-reason"] = reason + m.note
	headers["aion-dead-queue"] = m.env.Queue
	headers["aion-dead-service"] = m.env.Service
	headers["aion-dead-number"] = int32(m.env.Number)
	headers["aion-dead-time"] = m.now.UnixMicro()
	d := m.came
	// Omit the user id, because RabbitMQ closes a channel that publishes another user's id. Omit the expiration, because the message must wait
	// for an operator.
	return amqp.Publishing{
		Headers: headers, ContentType: d.ContentType, ContentEncoding: d.ContentEncoding, DeliveryMode: amqp.Persistent,
		Priority: d.Priority, CorrelationId: d.CorrelationId, ReplyTo: d.ReplyTo,
		MessageId: d.MessageId, Timestamp: d.Timestamp, Type: d.Type, AppId: d.AppId, Body: d.Body,
	}
}

// shrink makes the message smaller by moving its body to a file or by dropping large headers. It returns an error if neither is possible.
func (m *deadMessage) shrink(refused *BadKanban) error {
	switch {
	case !m.stored && (m.cut || aboutSize(refused.Reason)):
		return m.store(filepath.Join(m.env.DataPath(), "dead"))
	case !m.cut:
		m.cut = true
		m.came.Headers = smallHeaders(m.came.Headers)
		m.note += "; its headers were too large to be kept, but for the small ones"
		return nil
	}
	return refused
}

func (m *deadMessage) store(folder string) error {
	// Derive the file name, because a third-party sender's id may contain any character.
	file := filepath.Join(folder, derivedID(m.id, "", 0, 0))
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(file, m.came.Body, 0o644); err != nil {
		return err
	}
	body, err := encode(Kanban{FileList: []string{file}})
	if err != nil {
		return err
	}
	m.note += "; RabbitMQ takes no body of " + strconv.Itoa(len(m.came.Body)) + " bytes, it is in the file " + file
	m.came.ContentType, m.came.ContentEncoding, m.came.Body = jsonType, "", body
	m.stored = true
	return nil
}

func smallHeaders(all amqp.Table) amqp.Table {
	few := amqp.Table{}
	for name, value := range all {
		switch one := value.(type) {
		case string:
			if len(one) > smallHeader {
				continue
			}
		case []byte, amqp.Table, []any:
			continue
		}
		if len(few) < fewHeaders {
			few[name] = value
		}
	}
	return few
}
