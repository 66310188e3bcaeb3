/** What pages follow and show: the recent kanban, and the newest values. */
@NullMarked
package io.aion.avis.userpages.followed;

import org.jspecify.annotations.NullMarked;
