/** Checks and sends the kanban and the static kanban of a page. */
@NullMarked
package io.aion.avis.userpages.sending;

import org.jspecify.annotations.NullMarked;
