package kanban

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"

	amqp "github.com/rabbitmq/amqp091-go"
)

// outputSender sends output kanban durably or in memory, depending on their connection key. An in-memory kanban is transient and is
// published to route.<service>, which bypasses the kanban log. Its copy for the log follows in a batch.
type outputSender struct {
	exchange, route string
	sender          *sender
	// inMemory tells, for each escaped key of nextService, whether its kanban are sent in memory.
	inMemory map[string]bool
	batches  *logBatches // nil if no key is sent in memory
}

func newOutputSender(env Environment, s *sender, log *Logger, settings Settings) *outputSender {
	o := &outputSender{exchange: env.Exchange, route: routeExchange(env.Service), sender: s, inMemory: map[string]bool{}}
	keys, _ := inMemoryKeys(env.InMemory) // already validated with the environment
	for key, inMemory := range keys {
		o.inMemory[escaped(key)] = inMemory
		if inMemory && o.batches == nil && env.Exchange == afterExchange(env.Service) {
			o.batches = newLogBatches(env, log, settings.Now)
		}
	}
	return o
}

func inMemoryKeys(value string) (keys map[string]bool, err error) {
	if value != "" && json.Unmarshal([]byte(value), &keys) != nil {
		return nil, fmt.Errorf(`the environment variable AION_IN_MEMORY is %q; it must be a JSON object such as {"default":true}`, value)
	}
	return keys, nil
}

func (o *outputSender) isInMemory(routingKey string) bool {
	if o.batches == nil || strings.Count(routingKey, ".") > 1 { // a routing key with more than two parts targets another device
		return false
	}
	key, _, _ := strings.Cut(routingKey, ".")
	if inMemory, hasEntry := o.inMemory[key]; hasEntry {
		return inMemory
	}
	return o.inMemory[defaultKey]
}

// begin sends the first kanban of a flow. done is called once the target queues have accepted it.
func (o *outputSender) begin(ctx context.Context, key string, message func() amqp.Publishing, done func(error)) error {
	if !o.isInMemory(key) {
		return o.sender.send(ctx, &outstanding{exchange: o.exchange, key: key, message: message, done: done})
	}
	// Nobody waits for the log's copy, so its batch is not urgent.
	return o.sendInMemory(ctx, key, message, done, func(error) {}, false)
}

// finish sends an output of a received kanban. done is called once both the target queues and the log have accepted it.
func (o *outputSender) finish(k *held, key string, message func() amqp.Publishing, done func(error)) error {
	if !o.isInMemory(key) {
		return o.begin(context.Background(), key, message, done)
	}
	// The confirm and the log's copy each call onEither once.
	onEither := afterBoth(done)
	// k.repeated marks a redelivered kanban, and makes the log batch urgent. Redelivered kanban arrive one at a time, so no other kanban would
	// join the batch.
	return o.sendInMemory(context.Background(), key, message, onEither, onEither, k.repeated)
}

func (o *outputSender) sendInMemory(
	ctx context.Context, key string, message func() amqp.Publishing, onConfirmed, onLogged func(error), urgent bool,
) error {
	if err := o.batches.awaitCapacity(ctx); err != nil {
		return err
	}
	return o.sender.send(ctx, &outstanding{exchange: o.route, key: key, done: onConfirmed, message: func() amqp.Publishing {
		publishing := message()
		publishing.DeliveryMode = amqp.Transient
		o.batches.add(logCopy{key, publishing, onLogged}, urgent)
		return publishing
	}})
}

// afterBoth returns a callback that calls done on its second invocation, with the first error if there was one.
func afterBoth(done func(error)) func(error) {
	var mu sync.Mutex
	var results []error
	return func(err error) {
		mu.Lock()
		results = append(results, err)
		snapshot := results
		mu.Unlock()
		if len(snapshot) == 2 {
			if snapshot[0] != nil {
				err = snapshot[0]
			}
			done(err)
		}
	}
}
