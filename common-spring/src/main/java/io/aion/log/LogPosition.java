package io.aion.log;

/**
 * A reader's position in the log stream.
 *
 * @param offset the offset of the last processed entry
 * @param id that entry's {@link LogEntry#id()}, which reveals a stream that was recreated under the same name
 */
public record LogPosition(long offset, String id) {

    /** Returns the position of an entry. For a batch, the ID is that of its last kanban. */
    public static LogPosition of(LogEntry entry) {
        return new LogPosition(entry.offset(), entry.lastId());
    }
}
