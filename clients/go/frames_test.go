package kanban

import (
	"context"
	"regexp"
	"strings"
	"testing"
)

func indent(depth int) string { return strings.Repeat(" ", depth) }

func indentNegative(context.Context, *Work) error {
	_ = indent(-1)
	return nil
}

// Try calls the handler without RabbitMQ. Attempt 5 is the last, so GivenUp holds the dead-letter
// reason. It must name this file's lines, and not the panicking line in strings.Repeat.
func TestPanicInALibraryNamesTheHandlersOwnLines(t *testing.T) {
	reason := Try(context.Background(), indentNegative, Trial{Attempt: 5}).GivenUp
	want := ` at kanban\.indent \(frames_test\.go:10\), from kanban\.indentNegative \(frames_test\.go:13\)$`
	if !regexp.MustCompile(want).MatchString(reason) {
		t.Error(reason)
	}
}
