package kanban

import (
	"bytes"
	"encoding/binary"
	"unicode/utf16"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	// Fewer kanban cost AION little to read.
	fewestSummarised = 32
	// All headers must fit into one frame of AMQP.
	mostSummarised  = 256
	summaryRowBytes = 48
)

// summaryRow is what AION needs of a kanban in a batch or a receipt. Times are microseconds since the epoch.
type summaryRow struct {
	id, flow, parent    string
	sent, entered, left int64
}

// summarised says in the headers of a batch or a receipt what it has. AION then does not open it. The message stays as it is
// unless all flows are UUIDv7, and either no kanban has a parent or each has its own. key is empty for a receipt.
func summarised(message amqp.Publishing, key string, rows []summaryRow) amqp.Publishing {
	if len(rows) < fewestSummarised || len(rows) > mostSummarised {
		return message
	}
	last := rows[len(rows)-1]
	summary := make([]byte, 0, len(rows)*summaryRowBytes)
	before := ""
	for _, row := range rows {
		began, found := timeOfID(row.flow)
		if !found || (row.parent == "") != (last.parent == "") || (row.parent != "" && row.parent == before) {
			return message
		}
		before = row.parent
		for _, cell := range [...]int64{hashOfID(row.id), hashOfID(row.parent), began, row.sent, row.entered, row.left} {
			summary = binary.BigEndian.AppendUint64(summary, uint64(cell))
		}
	}
	message.Headers["aion-summary"], message.Headers["aion-key"] = summary, key
	if last.parent != "" {
		message.Headers["aion-parent"] = last.parent
	}
	message.MessageId, message.CorrelationId = last.id, last.flow
	return message
}

// hashOfID has FNV-1a in its upper half, and Java's String.hashCode in the lower. No id gives 0.
func hashOfID(id string) int64 {
	if id == "" {
		return 0
	}
	upper, lower := uint32(0x811c9dc5), uint32(0)
	add := func(unit rune) { upper, lower = (upper^uint32(unit))*0x01000193, 31*lower+uint32(unit) }
	for _, sign := range id {
		if sign > 0xFFFF {
			var high rune
			high, sign = utf16.EncodeRune(sign)
			add(high)
		}
		add(sign)
	}
	return int64(upper)<<32 | int64(lower)
}

// batchRows returns nil unless all kanban have one routing key, and none names files.
func batchRows(copies []logCopy) []summaryRow {
	rows := make([]summaryRow, len(copies))
	for i, one := range copies {
		if one.key != copies[0].key || !namesNoFiles(one.message.Body) {
			return nil
		}
		row, headers := &rows[i], one.message.Headers
		row.id, row.flow = one.message.MessageId, one.message.CorrelationId
		row.parent, _ = headers["aion-parent"].(string)
		row.sent, _ = headers["aion-sent"].(int64)
		row.entered, _ = headers["aion-entered"].(int64)
		row.left, _ = headers["aion-left"].(int64)
	}
	return rows
}

func receiptRows(handled []receipt) []summaryRow {
	rows := make([]summaryRow, len(handled))
	for i, one := range handled {
		rows[i] = summaryRow{id: one.ID, flow: one.Flow, parent: one.Parent, entered: one.Entered, left: one.Left}
	}
	return rows
}

// namesNoFiles relies on appendKanban, which writes these two members before the metadata.
func namesNoFiles(body []byte) bool {
	_, rest, _ := bytes.Cut(body, []byte(`"dataPath":`))
	return bytes.HasPrefix(rest, []byte(`"","fileList":[]`)) && !bytes.Contains(rest, []byte(payloadsMember))
}
