/**
 * Provides real servers for tests: RabbitMQ, Redis and a server that speaks MongoDB's protocol. The first available of
 * these is used: a server that the environment points to, a container, or a private instance of the distribution's
 * package. If there is none, the test is not skipped. It fails, and shows the command that installs one.
 *
 * <p>These classes do not use {@code scripts/servers}, which starts all three servers together for one AION. A test
 * needs a single server, to kill it, change its settings or give it a small disk.
 */
@NullMarked
package io.aion.testing;

import org.jspecify.annotations.NullMarked;
