/** Runs one group of rules on RabbitMQ and Redis. */
@NullMarked
package io.aion.status.rules.group;

import org.jspecify.annotations.NullMarked;
