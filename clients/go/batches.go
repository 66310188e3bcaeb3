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
	maxBatchKanban = 100
	maxBatchBytes  = 256 << 10
	// The longest time that a log batch or a receipt waits to gather more in-memory kanban. A receipt is a log entry that records that a
	// kanban was handled without an output.
	inMemoryGather = 100 * time.Millisecond
	// An in-memory kanban is acknowledged together with its log batch, so prefetch a little more than two batches.
	inMemoryPrefetch = 256
)

// logCopy is the kanban log's copy of an in-memory kanban. Such a kanban is sent as a transient message that bypasses the log.
type logCopy struct {
	key      string
	message  amqp.Publishing
	onLogged func(error)
}

// logBatches collects copies for the kanban log and publishes them on a separate connection. A batch is sent when it is full, or
// inMemoryGather after the previous batch, so the first kanban after a pause is logged immediately.
type logBatches struct {
	env    Environment
	sender *sender
	log    *Logger
	now    func() time.Time

	started  chan struct{} // signalled when the pending batch gets its first copy
	flushNow chan struct{} // signalled when the pending batch is full or urgent
	closing  chan struct{}
	stopped  chan struct{}

	mu           sync.Mutex
	pending      []logCopy
	pendingBytes int
	drained      chan struct{} // closed when the pending batch is taken for sending
}

func newLogBatches(env Environment, log *Logger, now func() time.Time) *logBatches {
	b := &logBatches{
		env: env, sender: newSender(env, log, "log"), log: log, now: now,
		started: make(chan struct{}, 1), flushNow: make(chan struct{}, 1),
		closing: make(chan struct{}), stopped: make(chan struct{}), drained: make(chan struct{}),
	}
	go b.run()
	return b
}

// awaitCapacity applies backpressure. It blocks while two full batches are pending, which means that the log is not accepting messages.
func (b *logBatches) awaitCapacity(ctx context.Context) error {
	b.mu.Lock()
	isBackedUp, drained := b.hasFullBatches(2), b.drained
	b.mu.Unlock()
	if !isBackedUp {
		return nil
	}
	select {
	case <-drained:
		return nil
	case <-b.closing:
		return ErrNotConfirmed
	case <-ctx.Done():
		return ctx.Err()
	}
}

// add appends a copy to the pending batch without blocking. If urgent is set, the batch is sent immediately.
func (b *logBatches) add(entry logCopy, urgent bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.pending = append(b.pending, entry)
	b.pendingBytes += len(entry.message.Body)
	if len(b.pending) == 1 {
		b.started <- struct{}{}
	}
	if (urgent || b.hasFullBatches(1)) && len(b.flushNow) == 0 {
		b.flushNow <- struct{}{}
	}
}

func (b *logBatches) hasFullBatches(count int) bool {
	return len(b.pending) >= count*maxBatchKanban || b.pendingBytes >= count*maxBatchBytes
}

func (b *logBatches) run() {
	defer close(b.stopped)
	var lastSent time.Time
	for {
		select {
		case <-b.started:
		case <-b.closing:
			b.send(b.drain())
			return
		}
		linger := time.NewTimer(time.Until(lastSent.Add(inMemoryGather)))
		select {
		case <-linger.C:
		case <-b.flushNow:
		case <-b.closing:
		}
		linger.Stop()
		lastSent = time.Now()
		b.send(b.drain())
	}
}

func (b *logBatches) drain() []logCopy {
	b.mu.Lock()
	defer b.mu.Unlock()
	copies := b.pending
	b.pending, b.pendingBytes = nil, 0
	if len(b.flushNow) > 0 {
		<-b.flushNow
	}
	close(b.drained)
	b.drained = make(chan struct{})
	return copies
}

func (b *logBatches) send(copies []logCopy) {
	if len(copies) == 0 {
		return
	}
	body := batchBody(copies)
	onResult := func(err error) {
		if err != nil {
			b.log.Warn(fmt.Sprintf("the log may lack %d kanban that were sent: %v", len(copies), err))
		}
		// RabbitMQ would reject a retry too, so treat a rejected batch as logged.
		if refused := new(BadKanban); errors.As(err, &refused) {
			err = nil
		}
		for _, entry := range copies {
			entry.onLogged(err)
		}
	}
	err := b.sender.send(context.Background(), &outstanding{
		exchange: b.env.Exchange, key: batchKey(b.env.Number), done: onResult,
		message: func() amqp.Publishing { return b.env.publishing(batchType, body, b.now()) },
	})
	if err != nil {
		onResult(err)
	}
}

// batchBody encodes a batch with two lines per kanban: its routing key and trail (tracing data), and then its body.
func batchBody(copies []logCopy) []byte {
	const typicalTrailBytes = 256
	size := 0
	for i := range copies {
		size += typicalTrailBytes + len(copies[i].message.Body)
	}
	body := make([]byte, 0, size)
	for i := range copies {
		body = appendTrail(body, copies[i].key, &copies[i].message)
		body = append(append(body, copies[i].message.Body...), '\n')
	}
	return body
}

// appendTrail encodes a trail by hand. It avoids the cost of encoding/json, because a microservice that sends at a short fixed interval
// must encode a batch between two sends.
func appendTrail(buf []byte, key string, message *amqp.Publishing) []byte {
	buf = appendText(append(buf, `{"key":`...), key)
	buf = appendText(append(buf, `,"id":`...), message.MessageId)
	buf = appendText(append(buf, `,"flow":`...), message.CorrelationId)
	for _, member := range [...]struct{ header, prefix string }{
		{"aion-sent", `,"sent":`},
		{"aion-parent", `,"parent":`},
		{"aion-entered", `,"entered":`},
		{"aion-left", `,"left":`},
		{"traceparent", `,"traceparent":`},
	} {
		switch value := message.Headers[member.header].(type) {
		case int64:
			buf = strconv.AppendInt(append(buf, member.prefix...), value, 10)
		case string:
			buf = appendText(append(buf, member.prefix...), value)
		}
	}
	return append(buf, "}\n"...)
}

// close sends the last batch and waits up to timeout for its confirm. No copies may be added afterwards.
func (b *logBatches) close(timeout time.Duration) {
	close(b.closing)
	select {
	case <-b.stopped:
	case <-time.After(lateLimit): // only a full confirm window can delay the last batch
	}
	b.sender.close(timeout)
}
