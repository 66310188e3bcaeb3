/** Runs the user's own programs for the engine, on servers and in a home of their own. */
@NullMarked
package io.aion.ctl.trial.programs;

import org.jspecify.annotations.NullMarked;
