/** Exports the logged kanban as OpenTelemetry spans if a collector is configured. */
@NullMarked
package io.aion.replicator.trace;

import org.jspecify.annotations.NullMarked;
