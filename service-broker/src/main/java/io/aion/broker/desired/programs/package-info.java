/** Which version of each program the workers run: snapshots of the master's folders, and their pins in {@code services.yml}. */
@NullMarked
package io.aion.broker.desired.programs;

import org.jspecify.annotations.NullMarked;
