/** Commands about log lines and picks. */
@NullMarked
package io.aion.ctl.command.logs;

import org.jspecify.annotations.NullMarked;
