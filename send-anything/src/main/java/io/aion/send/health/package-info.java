/** Judges how this device does: for its master, for aionctl and the page, and for the calls for help. */
@NullMarked
package io.aion.send.health;

import org.jspecify.annotations.NullMarked;
