/**
 * Plans which instances of this device to start and stop. Planning is a pure function of services.yml, the observed
 * state, the state that the previous plan left, and the time. Nothing here accesses a clock, file, process or queue.
 */
@NullMarked
package io.aion.broker.instances;

import org.jspecify.annotations.NullMarked;
