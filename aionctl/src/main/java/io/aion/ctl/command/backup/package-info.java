/** The commands {@code backup} and {@code restore}. */
@NullMarked
package io.aion.ctl.command.backup;

import org.jspecify.annotations.NullMarked;
