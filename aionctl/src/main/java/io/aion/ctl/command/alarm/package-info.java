/** The commands about alarms, and about the things that rules follow. */
@NullMarked
package io.aion.ctl.command.alarm;

import org.jspecify.annotations.NullMarked;
