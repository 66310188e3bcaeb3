package io.aion.avis.logs.lines;

import java.util.List;
import java.util.function.Consumer;

/**
 * Receives new log lines as soon as they have sequence numbers. A listener must not block, because the log senders wait
 * for it.
 */
@FunctionalInterface
public interface LineListener extends Consumer<List<StoredLine>> {}
