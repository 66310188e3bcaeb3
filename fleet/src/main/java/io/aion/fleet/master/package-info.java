/** The side of a master: its workers, which part and programs each one gets, and the roll-out of a change. */
@NullMarked
package io.aion.fleet.master;

import org.jspecify.annotations.NullMarked;
