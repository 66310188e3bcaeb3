//go:build linux

package main

import (
	"context"
	"encoding/binary"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	messageBytes     = 400
	messagesPerBatch = 100
	ackEvery         = 16
	logStream        = "bare-chain.log"
)

// bareTransport is the baseline without AION's client. It sends transient messages to classic queues without waiting for confirms, and
// copies them to a stream that has no reader.
type bareTransport struct {
	inputQueue, outputQueue                 string
	sendChannel, receiveChannel, logChannel *amqp.Channel
	logBatch                                []byte
}

func openBare(url, role string) *bareTransport {
	next := map[string]string{"a": "b", "b": "c"}
	b := &bareTransport{inputQueue: "bare-chain." + role, outputQueue: "bare-chain." + next[role]}
	for _, channel := range []**amqp.Channel{&b.sendChannel, &b.receiveChannel, &b.logChannel} {
		connection, err := amqp.Dial(url)
		must(err)
		*channel, err = connection.Channel()
		must(err)
	}
	must(b.sendChannel.Confirm(false))
	must(b.logChannel.Confirm(false))
	for _, queue := range []string{"bare-chain.b", "bare-chain.c"} {
		_, err := b.sendChannel.QueueDeclare(queue, true, false, false, false, amqp.Table{"x-expires": 10_000})
		must(err)
	}
	_, err := b.logChannel.QueueDeclare(logStream, true, false, false, false, amqp.Table{"x-queue-type": "stream"})
	must(err)
	return b
}

func (b *bareTransport) send(timestamp int64) {
	body := make([]byte, messageBytes)
	binary.BigEndian.PutUint64(body, uint64(timestamp))
	publish(b.sendChannel, b.outputQueue, amqp.Transient, body)
	if b.logBatch = append(b.logBatch, body...); len(b.logBatch) == messagesPerBatch*messageBytes {
		go publish(b.logChannel, logStream, amqp.Persistent, b.logBatch)
		b.logBatch = nil
	}
}

func publish(channel *amqp.Channel, queue string, mode uint8, body []byte) {
	must(channel.PublishWithContext(context.Background(), "", queue, false, false, amqp.Publishing{DeliveryMode: mode, Body: body}))
}

func (b *bareTransport) receive(onArrival func(int64) bool) {
	must(b.receiveChannel.Qos(4*ackEvery, 0, false))
	deliveries, err := b.receiveChannel.Consume(b.inputQueue, "", false, false, false, false, nil)
	must(err)
	go func() {
		for delivery := range deliveries {
			if onArrival(int64(binary.BigEndian.Uint64(delivery.Body))) {
				b.send(time.Now().UnixMicro())
			}
			if delivery.DeliveryTag%ackEvery == 0 {
				must(delivery.Ack(true))
			}
		}
	}()
}

func (b *bareTransport) close() {
	must(b.sendChannel.Close())
	if b.inputQueue == "bare-chain.c" {
		_, err := b.logChannel.QueueDelete(logStream, false, false, false)
		must(err)
	}
}
