/** Commands about {@code services.yml}: apply, compare, roll back, add a microservice. */
@NullMarked
package io.aion.ctl.command.file;

import org.jspecify.annotations.NullMarked;
