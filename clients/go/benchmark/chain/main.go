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

// A carrier carries timestamps, in epoch microseconds, to the next process.
type carrier interface {
	send(stamp int64)
	// receive calls arrived for each timestamp, and forwards a new timestamp if arrived returns true.
	receive(arrived func(stamp int64) bool)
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
	var way carrier
	if os.Args[1] == "bare" {
		way = openBare(env.URL, role)
	} else {
		client, err := kanban.Connect()
		must(err)
		way = withClient{client}
	}
	defer way.close()
	if role == "a" {
		send(way, env.Cycle, count)
	} else {
		receive(way, role == "b", count)
	}
}

func send(way carrier, cycle time.Duration, count int) {
	due := time.Now()
	for i := 0; i < count; i++ {
		// Skip missed cycles, as the "cycle" template does.
		if due = due.Add(cycle); time.Until(due) < 0 {
			due = time.Now()
		}
		for left := time.Until(due); left > 0; left = time.Until(due) {
			pause := syscall.NsecToTimespec(int64(left))
			_ = syscall.Nanosleep(&pause, nil) // if a signal interrupts the sleep, the loop continues it
		}
		way.send(time.Now().UnixMicro())
	}
}

func receive(way carrier, passOn bool, count int) {
	delays := make([]int64, 0, count)
	done := make(chan struct{})
	way.receive(func(stamp int64) bool {
		if delays = append(delays, time.Now().UnixMicro()-stamp); len(delays) == count {
			close(done)
		}
		return passOn
	})
	<-done
	time.Sleep(time.Second) // the next process is still measuring, and printing would disturb it
	hop := 2
	if passOn {
		hop = 1
	}
	var lines strings.Builder
	for _, delay := range delays {
		fmt.Fprintln(&lines, hop, delay)
	}
	fmt.Print(lines.String())
}

type withClient struct{ client *kanban.Client }

// fill brings a kanban to about the size of a bare message.
var fill = strings.Repeat("x", 220)

func stamped(stamp int64) kanban.Kanban {
	return kanban.Kanban{Metadata: map[string]any{"stamp": stamp, "fill": fill}}
}

func (w withClient) send(stamp int64) {
	_, _, err := w.client.SendAsync(context.Background(), stamped(stamp))
	must(err)
}

func (w withClient) receive(arrived func(int64) bool) {
	must(w.client.Receive(func(_ context.Context, work *kanban.Work) error {
		if stamp, _ := work.Kanban.Metadata["stamp"].(float64); arrived(int64(stamp)) {
			return work.Finish(stamped(time.Now().UnixMicro()))
		}
		return nil
	}))
}

func (w withClient) close() { w.client.Close() }

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
