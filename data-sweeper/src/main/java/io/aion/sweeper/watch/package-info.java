/** Follows RabbitMQ's log stream and queues to determine which files are still needed by queued kanban. */
@NullMarked
package io.aion.sweeper.watch;

import org.jspecify.annotations.NullMarked;
