/** The commands of {@code aionctl rollout}, and waiting for the workers to get a change. */
@NullMarked
package io.aion.ctl.command.rollout;

import org.jspecify.annotations.NullMarked;
