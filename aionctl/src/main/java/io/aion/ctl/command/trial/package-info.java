/** Commands that run a pipeline beside the real one: test, try and replay. */
@NullMarked
package io.aion.ctl.command.trial;

import org.jspecify.annotations.NullMarked;
