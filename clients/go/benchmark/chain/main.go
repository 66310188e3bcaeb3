//go:build linux

// Command chain is one of the three processes A > B > C of "benchmarks/cycles chain". Usage: "chain client|bare a|b|c COUNT".
// A sends one kanban per cycle. For each kanban, B and C print the hop number and the microseconds since the sender's timestamp.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"

	"aion.io/kanban"
)

// A transport carries timestamps, in epoch microseconds, to the next process.
type transport interface {
	send(timestamp int64)
	// receive calls onArrival for each timestamp, and forwards a new timestamp if onArrival returns true.
	receive(onArrival func(timestamp int64) bool)
	close()
}

func main() {
	if len(os.Args) != 4 {
		log.Fatal("usage: chain client|bare a|b|c COUNT")
	}
	role := os.Args[2]
	count, err := strconv.Atoi(os.Args[3])
	must(err)
	env, err := kanban.EnvironmentFrom(os.Getenv)
	must(err)
	var link transport
	if os.Args[1] == "bare" {
		link = openBare(env.URL, role)
	} else {
		client, err := kanban.Connect()
		must(err)
		link = clientTransport{client}
	}
	defer link.close()
	if role == "a" {
		send(link, env.Cycle, count)
	} else {
		receive(link, role == "b", count)
	}
}

func send(link transport, cycle time.Duration, count int) {
	due := time.Now()
	for i := 0; i < count; i++ {
		// Skip missed cycles instead of catching up, as aionctl's project template "cycle" does.
		if due = due.Add(cycle); time.Until(due) < 0 {
			due = time.Now()
		}
		for remaining := time.Until(due); remaining > 0; remaining = time.Until(due) {
			pause := syscall.NsecToTimespec(int64(remaining))
			_ = syscall.Nanosleep(&pause, nil) // if a signal interrupts the sleep, the loop continues it
		}
		link.send(time.Now().UnixMicro())
	}
}

func receive(link transport, forwards bool, count int) {
	latencies := make([]int64, 0, count)
	done := make(chan struct{})
	link.receive(func(timestamp int64) bool {
		if latencies = append(latencies, time.Now().UnixMicro()-timestamp); len(latencies) == count {
			close(done)
		}
		return forwards
	})
	<-done
	time.Sleep(time.Second) // the next process is still measuring, and printing would disturb it
	hop := 2
	if forwards {
		hop = 1
	}
	var lines strings.Builder
	for _, delay := range latencies {
		fmt.Fprintln(&lines, hop, delay)
	}
	fmt.Print(lines.String())
}

type clientTransport struct{ client *kanban.Client }

// padding brings a kanban to about the size of a bare message.
var padding = strings.Repeat("x", 220)

func kanbanWith(timestamp int64) kanban.Kanban {
	return kanban.Kanban{Metadata: map[string]any{"stamp": timestamp, "fill": padding}}
}

func (w clientTransport) send(timestamp int64) {
	_, _, err := w.client.SendAsync(context.Background(), kanbanWith(timestamp))
	must(err)
}

func (w clientTransport) receive(onArrival func(int64) bool) {
	must(w.client.Receive(func(_ context.Context, work *kanban.Work) error {
		if timestamp, _ := work.Kanban.Metadata["stamp"].(float64); onArrival(int64(timestamp)) {
			return work.Finish(kanbanWith(time.Now().UnixMicro()))
		}
		return nil
	}))
}

func (w clientTransport) close() { w.client.Close() }

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
