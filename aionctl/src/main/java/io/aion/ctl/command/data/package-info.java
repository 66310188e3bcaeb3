/** Commands about stored data: sweeping, keeping and erasing. */
@NullMarked
package io.aion.ctl.command.data;

import org.jspecify.annotations.NullMarked;
