/** Decides what a rule with a state stores and sends, so that a kill at any point changes no result. No clock, no I/O. */
@NullMarked
package io.aion.status.rules.journal;

import org.jspecify.annotations.NullMarked;
