/** Records each microservice's throughput and queue depth over the last 24 hours. */
@NullMarked
package io.aion.status.history;

import org.jspecify.annotations.NullMarked;
