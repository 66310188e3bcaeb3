//go:build linux

// Command cycle is a microservice for benchmarks/cycles. "cycle send COUNT" sends one kanban per cycle. "cycle receive COUNT" prints, for
// each kanban, the microseconds from its due time until the handler received it.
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

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: cycle send|receive COUNT")
	}
	count, err := strconv.Atoi(os.Args[2])
	must(err)
	client, err := kanban.Connect()
	must(err)
	defer client.Close()
	if os.Args[1] == "send" {
		send(client, count)
	} else {
		receive(client, count)
	}
}

func send(client *kanban.Client, count int) {
	padding := strings.Repeat("x", 60)
	// The first send waits for the connection.
	_, err := client.Send(context.Background(), kanban.Kanban{Metadata: map[string]any{"due": time.Now().UnixMicro()}})
	must(err)
	due := time.Now()
	for i := 1; i < count; i++ {
		due = due.Add(client.Environment().Cycle)
		// Use Nanosleep, because on Linux time.Sleep wakes up as much as a millisecond late.
		for remaining := time.Until(due); remaining > 0; remaining = time.Until(due) {
			pause := syscall.NsecToTimespec(int64(remaining))
			_ = syscall.Nanosleep(&pause, nil) // if a signal interrupts the sleep, the loop continues it
		}
		_, _, err := client.SendAsync(context.Background(), kanban.Kanban{Metadata: map[string]any{"due": due.UnixMicro(), "fill": padding}})
		must(err)
	}
}

func receive(client *kanban.Client, count int) {
	latencies := make([]int64, 0, count)
	done := make(chan struct{})
	must(client.Receive(func(_ context.Context, work *kanban.Work) error {
		due, _ := work.Kanban.Metadata["due"].(float64)
		if latencies = append(latencies, time.Now().UnixMicro()-int64(due)); len(latencies) == count {
			close(done)
		}
		return nil
	}))
	<-done
	for _, delay := range latencies {
		fmt.Println(delay)
	}
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
