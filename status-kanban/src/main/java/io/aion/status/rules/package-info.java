/** Runs the rules of services.yml: reads their queues, keeps their state in Redis, and wakes them on time. */
@NullMarked
package io.aion.status.rules;

import org.jspecify.annotations.NullMarked;
