/** Which version of each program the workers run: snapshots of the master's folders, and their pins in {@code services.yml}. */
@NullMarked
package io.aion.fleet.programs;

import org.jspecify.annotations.NullMarked;
