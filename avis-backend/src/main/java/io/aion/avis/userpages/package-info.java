/** Web pages of the user, each on a port of its own, and what they may do with kanban. docs/guides/pages.md is their manual. */
@NullMarked
package io.aion.avis.userpages;

import org.jspecify.annotations.NullMarked;
