/**
 * Feeds the board (the live status) from the log stream, the queue depths, {@code services.yml}, the gRPC gateway and
 * process samples.
 */
@NullMarked
package io.aion.status.watch;

import org.jspecify.annotations.NullMarked;
