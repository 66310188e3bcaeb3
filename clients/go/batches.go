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
	// The log then costs RabbitMQ a hundredth of a message for each kanban.
	fullBatch      = 100
	fullBatchBytes = 256 << 10
	// In memory, the longest wait of a batch or a receipt for more kanban.
	inMemoryGather = 100 * time.Millisecond
	// In memory, a received kanban is acknowledged with its batch. So this is two batches and some more.
	inMemoryPrefetch = 256
)

// logCopy is a kanban that was sent in memory, for the log.
type logCopy struct {
	key     string
	message amqp.Publishing
	logged  func(error)
}

// logBatches gathers the log's copies, and sends them on a connection of its own. A batch goes when it is full, or
// inMemoryGather after the batch before it. So a kanban after a pause is logged at once.
type logBatches struct {
	env    Environment
	sender *sender
	log    *Logger
	now    func() time.Time

	begun   chan struct{} // the open batch has a copy
	due     chan struct{} // it is full, or wanted at once
	closing chan struct{}
	ended   chan struct{}

	mu    sync.Mutex
	open  []logCopy
	bytes int
	taken chan struct{} // closed when the open batch is taken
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

// awaitRoom waits while twice a full batch has gathered, which means that the log takes nothing.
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

// add never waits.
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

// batchBody has two lines for each kanban: its routing key and trail, and its body.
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

// appendTrail avoids encoding/json, because a batch is written between two cycles.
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

// close sends the rest, and waits so long at most for its confirm. Nothing is added any more.
func (b *logBatches) close(limit time.Duration) {
	close(b.closing)
	select {
	case <-b.ended:
	case <-time.After(lateLimit): // only a full window keeps the last batch from being written at once
	}
	b.sender.close(limit)
}
