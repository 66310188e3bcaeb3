/** Clocks that are robust against changes of the system time. Internal: any release may change this package. */
@NullMarked
package io.aion.time;

import org.jspecify.annotations.NullMarked;
