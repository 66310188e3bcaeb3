package kanban

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

const flowOf2026 = "019b76da-a800-7000-8000-000000000000"

func outputCopy(t *testing.T, key, flow, parent string, k Kanban) logCopy {
	t.Helper()
	body, err := appendKanban(nil, k, nil)
	if err != nil {
		t.Fatal(err)
	}
	message := Environment{}.next(trail{id: parent, flow: flow}, 0, body, time.UnixMicro(1), time.UnixMicro(2), time.UnixMicro(3))
	message.MessageId = "a"
	return logCopy{key: key, message: message}
}

func summaryEndingWith(t *testing.T, last logCopy) any {
	t.Helper()
	copies := make([]logCopy, 0, fewestSummarised)
	for i := 0; i < fewestSummarised-1; i++ {
		copies = append(copies, outputCopy(t, "default.1", flowOf2026, fmt.Sprint("p", i), Kanban{}))
	}
	copies = append(copies, last)
	plain := Environment{}.publishing(batchType, batchBody(copies), time.Now())
	return summarised(plain, "default.1", batchRows(copies)).Headers["aion-summary"]
}

func TestTheLastRowIsTheExampleOfTheProtocol(t *testing.T) {
	got := fmt.Sprintf("%x", summaryEndingWith(t, outputCopy(t, "default.1", flowOf2026, "b", Kanban{})))
	want := "e40c292c00000061 e70c2de500000062 0000019b76daa800 0000000000000003 0000000000000001 0000000000000002"
	if !strings.HasSuffix(got, strings.ReplaceAll(want, " ", "")) {
		t.Errorf("the summary %s does not end with %s", got, want)
	}
}

func TestABatchThatAionMustOpenHasNoSummary(t *testing.T) {
	for name, last := range map[string]logCopy{
		"another key":     outputCopy(t, "other.1", flowOf2026, "b", Kanban{}),
		"a foreign flow":  outputCopy(t, "default.1", "order-7", "b", Kanban{}),
		"no parent":       outputCopy(t, "default.1", flowOf2026, "", Kanban{}),
		"a second output": outputCopy(t, "default.1", flowOf2026, "p30", Kanban{}),
		"a file":          outputCopy(t, "default.1", flowOf2026, "b", Kanban{FileList: []string{"a.jpg"}}),
		"a folder":        outputCopy(t, "default.1", flowOf2026, "b", Kanban{DataPath: "/Data/a_1/today"}),
		"a payload":       outputCopy(t, "default.1", flowOf2026, "b", Kanban{Metadata: map[string]any{payloadsMember: []any{}}}),
	} {
		if summaryEndingWith(t, last) != nil {
			t.Errorf("a batch with %s has a summary", name)
		}
	}
}
