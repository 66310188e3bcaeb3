/**
 * Follows detected objects from frame to frame, and counts them at lines and in zones. {@link
 * io.aion.rules.tracking.Scene} is the entry point. Coordinates are fractions of the picture from its upper left corner,
 * and times are epoch milliseconds.
 */
@NullMarked
package io.aion.rules.tracking;

import org.jspecify.annotations.NullMarked;
