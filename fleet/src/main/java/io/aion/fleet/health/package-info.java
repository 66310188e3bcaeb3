/** Judges how this device does: for its master, for aionctl and the page, and for the calls for help. */
@NullMarked
package io.aion.fleet.health;

import org.jspecify.annotations.NullMarked;
