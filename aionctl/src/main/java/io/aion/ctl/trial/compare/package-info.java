/** Compares what microservices would finish with what they did finish. No clock, no I/O. */
@NullMarked
package io.aion.ctl.trial.compare;

import org.jspecify.annotations.NullMarked;
