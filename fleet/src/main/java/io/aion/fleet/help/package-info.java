/** Calls for help: a kanban and an Event of Kubernetes for each trouble, and a heartbeat while there is none. */
@NullMarked
package io.aion.fleet.help;

import org.jspecify.annotations.NullMarked;
