package kanban

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	batchType = "application/vnd.aion.batch+ndjson"
	// With this batch size, logging costs RabbitMQ only one message per hundred kanban.
	fullBatch      = 100
	fullBatchBytes = 256 << 10
	// The longest time that a log batch or a receipt waits for more in-memory kanban. A receipt logs a kanban that had no output.
	inMemoryGather = 100 * time.Millisecond
	// An in-memory kanban is acknowledged together with its log batch, so prefetch a little more than two batches.
	inMemoryPrefetch = 256
)

// logCopy is the kanban log's copy of a kanban that was sent in memory.
type logCopy struct {
	key     string
	message amqp.Publishing
	logged  func(error)
}

// logBatches collects copies for the kanban log and publishes them on a separate connection. A batch is sent when it is full, or
// inMemoryGather after the previous batch, so the first kanban after a pause is logged immediately.
type logBatches struct {
	env    Environment
	sender *sender
	log    *Logger
	now    func() time.Time

	begun   chan struct{} // signalled when the pending batch gets its first copy
	due     chan struct{} // signalled when the pending batch is full or urgent
	closing chan struct{}
	ended   chan struct{}

	mu    sync.Mutex
	open  []logCopy
	bytes int
	taken chan struct{} // closed when the pending batch is taken for sending
}

func newLogBatches(env Environment, log *Logger, now func() time.Time) *logBatches {
	b := &logBatches{
		env: env, sender: newSender(env, log, "log"), log: log, now: now,
		begun: make(chan struct{}, 1), due: make(chan struct{}, 1),
		closing: make(chan struct{}), ended: make(chan struct{}), taken: make(chan struct{}),
	}
	go b.run()
	return b
}

// awaitRoom applies backpressure. It blocks while two full batches are pending, which means that the log is not accepting messages.
func (b *logBatches) awaitRoom(ctx context.Context) error {
	b.mu.Lock()
	crowded, taken := b.holds(2), b.taken
	b.mu.Unlock()
	if !crowded {
		return nil
	}
	select {
	case <-taken:
		return nil
	case <-b.closing:
		return ErrNotConfirmed
	case <-ctx.Done():
		return ctx.Err()
	}
}

// add appends a copy to the pending batch without blocking. If hurry is set, the batch is sent immediately.
func (b *logBatches) add(one logCopy, hurry bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.open = append(b.open, one)
	b.bytes += len(one.message.Body)
	if len(b.open) == 1 {
		b.begun <- struct{}{}
	}
	if (hurry || b.holds(1)) && len(b.due) == 0 {
		b.due <- struct{}{}
	}
}

func (b *logBatches) holds(times int) bool {
	return len(b.open) >= times*fullBatch || b.bytes >= times*fullBatchBytes
}

func (b *logBatches) run() {
	defer close(b.ended)
	var last time.Time
	for {
		select {
		case <-b.begun:
		case <-b.closing:
			b.send(b.take())
			return
		}
		limit := time.NewTimer(time.Until(last.Add(inMemoryGather)))
		select {
		case <-limit.C:
		case <-b.due:
		case <-b.closing:
		}
		limit.Stop()
		last = time.Now()
		b.send(b.take())
	}
}

func (b *logBatches) take() []logCopy {
	b.mu.Lock()
	defer b.mu.Unlock()
	copies := b.open
	b.open, b.bytes = nil, 0
	if len(b.due) > 0 {
		<-b.due
	}
	close(b.taken)
	b.taken = make(chan struct{})
	return copies
}

func (b *logBatches) send(copies []logCopy) {
	if len(copies) == 0 {
		return
	}
	body := batchBody(copies)
	answered := func(err error) {
		if err != nil {
			b.log.Warn(fmt.Sprintf("the log may lack %d kanban that were sent: %v", len(copies), err))
		}
		// RabbitMQ would reject a retry too, so treat a rejected batch as logged.
		if refused := new(BadKanban); errors.As(err, &refused) {
			err = nil
		}
		for _, one := range copies {
			one.logged(err)
		}
	}
	err := b.sender.send(context.Background(), &outstanding{
		exchange: b.env.Exchange, key: batchKey(b.env.Number), done: answered,
		message: func() amqp.Publishing { return b.env.publishing(batchType, body, b.now()) },
	})
	if err != nil {
		answered(err)
	}
}

// batchBody encodes a batch with two lines per kanban: its routing key and trail (tracing data), and then its body.
func batchBody(copies []logCopy) []byte {
	const usualTrail = 256
	size := 0
	for i := range copies {
		size += usualTrail + len(copies[i].message.Body)
	}
	body := make([]byte, 0, size)
	for i := range copies {
		body = appendTrail(body, copies[i].key, &copies[i].message)
		body = append(append(body, copies[i].message.Body...), '\n')
	}
	return body
}

// appendTrail encodes a trail by hand. It avoids the cost of encoding/json, because a batch must be written between two cycles.
func appendTrail(to []byte, key string, message *amqp.Publishing) []byte {
	to = appendText(append(to, `{"key":`...), key)
	to = appendText(append(to, `,"id":`...), message.MessageId)
	to = appendText(append(to, `,"flow":`...), message.CorrelationId)
	for _, member := range [...]struct{ header, opening string }{
		{"aion-sent", `,"sent":`},
		{"aion-parent", `,"parent":`},
		{"aion-entered", `,"entered":`},
		{"aion-left", `,"left":`},
		{"traceparent", `,"traceparent":`},
	} {
		switch value := message.Headers[member.header].(type) {
		case int64:
			to = strconv.AppendInt(append(to, member.opening...), value, 10)
		case string:
			to = appendText(append(to, member.opening...), value)
		}
	}
	return append(to, "}\n"...)
}

// close sends the last batch and waits up to limit for its confirm. No copies may be added afterwards.
func (b *logBatches) close(limit time.Duration) {
	close(b.closing)
	select {
	case <-b.ended:
	case <-time.After(lateLimit): // only a full confirm window can delay the last batch
	}
	b.sender.close(limit)
}
