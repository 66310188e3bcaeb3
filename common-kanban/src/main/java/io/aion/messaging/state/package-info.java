/** The state and the timers of an instance, and the journal in which they survive a kill. */
@NullMarked
package io.aion.messaging.state;

import org.jspecify.annotations.NullMarked;
