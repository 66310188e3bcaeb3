/** Runs a pipeline on given kanban and on their own time, for {@code test}, {@code try} and {@code replay}. No clock, no I/O. */
@NullMarked
package io.aion.ctl.trial.engine;

import org.jspecify.annotations.NullMarked;
