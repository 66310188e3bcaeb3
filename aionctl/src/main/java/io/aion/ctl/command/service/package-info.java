/** Commands about running microservices: their state, the cause of it, restart and drain. */
@NullMarked
package io.aion.ctl.command.service;

import org.jspecify.annotations.NullMarked;
