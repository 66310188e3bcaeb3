/**
 * Runs a group of connected rules (built-in microservices) on one thread, with queues in RabbitMQ and state in Redis.
 */
@NullMarked
package io.aion.status.rules.group;

import org.jspecify.annotations.NullMarked;
