/** Which instance hands a kanban to which, by {@code services.yml}. */
@NullMarked
package io.aion.routes;

import org.jspecify.annotations.NullMarked;
