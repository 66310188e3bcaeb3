package kanban

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"syscall"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// Settings are what a client may be told besides its environment; the zero value is good.
type Settings struct {
	// Attempts of a handler at one kanban before it is given up; 0 means 5.
	Attempts int
	// Output is where log lines go; nil means standard output.
	Output io.Writer
	// Now is the clock; nil means that of the system.
	Now func() time.Time
}

// Client is a microservice's side of AION: one connection to send and one to receive, both made again when they are lost.
// For several goroutines.
type Client struct {
	env      Environment
	settings Settings
	log      *Logger
	sender   *sender
	outputs  *outputSender
	payloads *payloads
	ballast  []byte

	mu       sync.Mutex
	receiver *receiver
	closed   bool
	ended    chan struct{}
}

// Run is a whole microservice: it connects as the environment says, calls the handler for each kanban and, on SIGTERM or
// Ctrl-C, finishes the one in hand and returns nil; a second signal ends the process at once. The error names what is
// wrong with the environment.
func Run(handler Handler) error {
	client, err := Connect()
	if err != nil {
		return err
	}
	return client.Run(handler)
}

// Connect returns a client for what the environment says; RabbitMQ is waited for in the background. The caller closes it.
func Connect() (*Client, error) {
	env, err := EnvironmentFrom(os.Getenv)
	if err != nil {
		return nil, err
	}
	return Open(env, Settings{})
}

// Open is Connect for tests and for programs that are several microservices.
func Open(env Environment, settings Settings) (*Client, error) {
	env, err := env.complete()
	if err != nil {
		return nil, err
	}
	if settings.Attempts < 0 {
		return nil, fmt.Errorf("the attempts are %d; they must be 1 at least, or 0 for %d", settings.Attempts, defaultAttempts)
	}
	if settings.Attempts == 0 {
		settings.Attempts = defaultAttempts
	}
	if settings.Output == nil {
		settings.Output = os.Stdout
	}
	if settings.Now == nil {
		settings.Now = time.Now
	}
	log := newLogger(settings.Output, settings.Now, env)
	s := newSender(env, log, "send")
	return &Client{
		env: env, settings: settings, log: log, sender: s, outputs: newOutputSender(env, s, log, settings),
		payloads: newPayloads(env, log, settings.Now), ended: make(chan struct{}), ballast: ballast(env),
	}, nil
}

// ballast lets 16 MiB more garbage gather in a short cycle. Go would collect a small heap several times a second, each time on all
// cores. A higher GOGC would multiply a large heap too.
func ballast(env Environment) []byte {
	if !env.hasShortCycle() {
		return nil
	}
	return make([]byte, 16<<20)
}

// Environment is what AION told this instance.
func (c *Client) Environment() Environment { return c.env }

// Log writes lines of this microservice.
func (c *Client) Log() *Logger { return c.log }

// Receive begins to handle the kanban of this instance's queue and returns at once. A queue has one handler: a second call
// is an error, as one after Close.
func (c *Client) Receive(handler Handler) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.closed:
		return errors.New("the client is closed")
	case c.receiver != nil:
		return errors.New("this client is already receiving; a queue can have only one handler")
	}
	c.env.createDataPath()
	c.receiver = newReceiver(c.env, c.settings, handler, c.outputs, c.payloads, c.log)
	return nil
}

// Run receives until the process is asked to end or the client is closed, and closes it.
func (c *Client) Run(handler Handler) error {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM, os.Interrupt)
	defer signal.Stop(signals)
	if err := c.Receive(handler); err != nil {
		return err
	}
	select {
	case <-signals:
		signal.Stop(signals) // a second one ends the process at once
	case <-c.ended:
	}
	c.Close()
	return nil
}

// FirstKanban is the first kanban of a microservice that begins by itself (startup, interval): start time, data path and
// number are set, everything else is empty.
func (c *Client) FirstKanban() Kanban {
	// As the original writes its times: always +09:00.
	zone := time.FixedZone("", 9*60*60)
	return Kanban{
		StartAt:       c.settings.Now().In(zone).Format("2006-01-02T15:04:05.000-07:00"),
		ProcessNumber: int32(c.env.Number),
		DataPath:      c.env.DataPath(),
	}
}

// Send sends a kanban that was not made from another, and so begins a flow, with the payloads that go beside it; it returns
// its id when RabbitMQ has taken it over. 32 may be on their way at once, from as many goroutines. It waits while RabbitMQ is slow, full or away: end ctx to
// wait no longer, then it may have arrived or not. A *BadKanban says that it can't be sent.
func (c *Client) Send(ctx context.Context, k Kanban, payloads ...Payload) (id string, err error) {
	id, confirmed, err := c.begin(ctx, k, payloads)
	if err != nil {
		return "", err
	}
	select {
	case err := <-confirmed:
		return id, err
	case <-ctx.Done():
		return id, fmt.Errorf("RabbitMQ has not confirmed it yet, it may have arrived or not: %w", ctx.Err())
	}
}

// SendAsync is Send without the wait for RabbitMQ's confirm, for a source with a cycle. The kanban of one goroutine leave in
// order. It waits only while 32 are unconfirmed, or RabbitMQ is full or away; after an error nothing was sent. The channel
// gets one value, nil when RabbitMQ has taken the kanban over, and need not be read: Close waits for all confirms.
func (c *Client) SendAsync(ctx context.Context, k Kanban, payloads ...Payload) (id string, confirmed <-chan error, err error) {
	id, confirmed, err = c.begin(ctx, k, payloads)
	runtime.Gosched() // the sender's goroutine writes it on this thread, before another thread has woken up
	return id, confirmed, err
}

// begin hands the first kanban of a flow to the sender.
func (c *Client) begin(ctx context.Context, k Kanban, payloads []Payload) (string, <-chan error, error) {
	key, err := c.env.route(&k)
	if err != nil {
		return "", nil, err
	}
	attached, err := c.env.attach(&k, payloads, nil, c.settings.Now())
	if err != nil {
		return "", nil, err
	}
	body, err := encode(k)
	if err != nil {
		return "", nil, err
	}
	if len(attached) > 0 {
		output := []finished{{key, body, attached}}
		if err := c.payloads.write(ctx, output); err != nil {
			return "", nil, err
		}
		body = output[0].body
	}
	id := newID(c.settings.Now())
	confirmed := make(chan error, 1)
	message := func() amqp.Publishing { return c.env.first(id, body, c.settings.Now()) }
	err = c.outputs.begin(ctx, key, message, func(err error) { confirmed <- err })
	if err != nil {
		c.payloads.discard(attached)
		return "", nil, err
	}
	return id, confirmed, nil
}

// Idle is for a microservice that is started when kanban wait and ends by itself: it waits until its queue has been empty
// for so long. The error is that of ctx, or that the client does not receive.
func (c *Client) Idle(ctx context.Context, quiet time.Duration) error {
	c.mu.Lock()
	receiver := c.receiver
	c.mu.Unlock()
	if receiver == nil {
		return errors.New("call Receive before Idle")
	}
	return receiver.idle(ctx, quiet)
}

// Close begins no further kanban, gives the one in hand the StopTimeout, waits for what is not confirmed, and closes.
// Nothing is given up because of it: what was not handled comes again.
func (c *Client) Close() {
	c.mu.Lock()
	first, receiver := !c.closed, c.receiver
	c.closed = true
	c.mu.Unlock()
	if !first {
		<-c.ended
		return
	}
	limit := stopLimit
	if receiver != nil && !receiver.close() {
		limit = lateLimit // the stop timeout is over
	}
	c.sender.close(limit)
	if c.outputs.batches != nil {
		c.outputs.batches.close(lateLimit)
	}
	c.payloads.close(lateLimit)
	close(c.ended)
}
