/** Commands about kanban: send one, find it in the log, follow its flow, handle the dead ones. */
@NullMarked
package io.aion.ctl.command.kanban;

import org.jspecify.annotations.NullMarked;
