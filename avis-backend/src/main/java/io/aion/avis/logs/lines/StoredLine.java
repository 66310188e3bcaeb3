package io.aion.avis.logs.lines;

/**
 * A log line with its position in the store.
 *
 * @param sequence the sequence number, which increases across all services in order of arrival
 * @param blockId the id of the {@link Block} that contains the line
 */
public record StoredLine(long sequence, long blockId, LogLine line) {}
