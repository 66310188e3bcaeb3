/** Reading of {@code kanban.log}, the stream of all finished kanban, and where to go on after an interruption. */
@NullMarked
package io.aion.log;

import org.jspecify.annotations.NullMarked;
