/**
 * Real servers for tests: RabbitMQ, Redis and one that speaks MongoDB's protocol. Each is, in this order, the one named
 * by the environment, a container, or a private instance of the distribution's package; where there is none, the test
 * fails with the command that gets one. Nothing is skipped.
 *
 * <p>They do not come from {@code scripts/servers}, which starts all three together for one AION: a test needs one server
 * alone, to kill it, change its settings or give it a small disk.
 */
@NullMarked
package io.aion.testing;

import org.jspecify.annotations.NullMarked;
