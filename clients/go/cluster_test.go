package kanban

import (
	"bytes"
	"io"
	"net"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"
)

// dropFirstConfirm starts a proxy for RabbitMQ that drops the first confirm, and returns its URL.
func (b *broker) dropFirstConfirm() string {
	address, err := url.Parse(b.url)
	b.must(err)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	b.must(err)
	b.t.Cleanup(func() { listener.Close() })
	target := address.Host
	var dropped atomic.Bool
	serve := func(client net.Conn) {
		defer client.Close()
		server, err := net.Dial("tcp", target)
		if err != nil {
			return
		}
		go func() {
			_, _ = io.Copy(server, client)
			server.Close()
		}()
		data := make([]byte, 65536)
		for n, err := server.Read(data); err == nil; n, err = server.Read(data) {
			// The class and method of basic.ack follow the 7 bytes of a frame's header.
			if isConfirm := n > 11 && bytes.Equal(data[7:11], []byte{0, 60, 0, 80}); !isConfirm || dropped.Swap(true) {
				_, _ = client.Write(data[:n])
			}
		}
	}
	go func() {
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			go serve(client)
		}
	}()
	address.Host = listener.Addr().String()
	return address.String()
}

// These tests run the client in cluster mode on a real RabbitMQ. b.start runs a microservice and returns its
// log, b.put sends it a kanban (message) with the given id, and b.next(b.after) reads its next output. The
// handler echo outputs one kanban per input.
func TestClusterReplacesTheChannelAfterPersistentNacks(t *testing.T) {
	b := newBroker(t)
	// A queue of length 0 makes RabbitMQ nack every output.
	b.queue("full", amqp.Table{"x-queue-type": "classic", "x-max-length": int32(0), "x-overflow": "reject-publish"})
	b.bind("full", "#", afterExchange(service))
	env := b.environment()
	env.Cluster = true
	_, log := b.start(env, echo)
	b.put("one", nil)
	b.eventually("new channel", func() bool { return strings.Contains(log.String(), "keeps rejecting a kanban") })
	// Without the full queue, the client must recover and send the output for a new input.
	_, err := b.channel.QueueDelete("full", false, false, false)
	b.must(err)
	b.put("two", nil)
	for {
		if output, _ := b.next(b.after); output.Headers["aion-parent"] == "two" {
			return
		}
	}
}

func TestClusterSendsAgainWhenAConfirmNeverComes(t *testing.T) {
	b := newBroker(t)
	env := b.environment()
	env.URL, env.Cluster = b.dropFirstConfirm(), true
	_, log := b.start(env, echo)
	b.put("one", nil)
	first, _ := b.next(b.after)
	for {
		// Waits for the resent output, and skips the client's other messages, which have no id.
		if again, _ := b.next(b.after); again.MessageId == first.MessageId {
			break
		}
	}
	if !strings.Contains(log.String(), "has not confirmed a kanban within 8 s") {
		t.Error(log.String())
	}
}
