package kanban

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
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
	var body bytes.Buffer
	lines := json.NewEncoder(&body)
	for _, one := range copies {
		headers := one.message.Headers
		_ = lines.Encode(struct { // texts and numbers only: it can't fail
			Key         string `json:"key"`
			ID          string `json:"id"`
			Flow        string `json:"flow"`
			Sent        any    `json:"sent"`
			Parent      any    `json:"parent,omitempty"`
			Entered     any    `json:"entered,omitempty"`
			Left        any    `json:"left,omitempty"`
			Traceparent any    `json:"traceparent,omitempty"`
		}{
			one.key, one.message.MessageId, one.message.CorrelationId, headers["aion-sent"],
			headers["aion-parent"], headers["aion-entered"], headers["aion-left"], headers["traceparent"],
		})
		body.Write(one.message.Body)
		body.WriteByte('\n')
	}
	return body.Bytes()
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
