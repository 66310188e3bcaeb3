/** Earlier states of the rules, from which trials and replays begin. */
@NullMarked
package io.aion.status.snapshots;

import org.jspecify.annotations.NullMarked;
