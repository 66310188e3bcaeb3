/** Commands about other devices: joining, transfers, workers and roll-outs. */
@NullMarked
package io.aion.ctl.command.fleet;

import org.jspecify.annotations.NullMarked;
