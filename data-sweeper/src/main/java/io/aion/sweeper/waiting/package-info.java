/**
 * Tracks the files that are needed by queued kanban. References to files come from the kanban log, and are dropped when
 * the kanban have left their queues. This package uses no clock and no I/O. Times are monotonic milliseconds unless
 * stated otherwise.
 */
@NullMarked
package io.aion.sweeper.waiting;

import org.jspecify.annotations.NullMarked;
