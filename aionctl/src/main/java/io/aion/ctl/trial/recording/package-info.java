/** Kanban of the past, oldest first: from the log of an AION, or from a file. */
@NullMarked
package io.aion.ctl.trial.recording;

import org.jspecify.annotations.NullMarked;
