/** What all commands share, and their list. The commands lie in the packages below, by subject, a class each. */
@NullMarked
package io.aion.ctl.command;

import org.jspecify.annotations.NullMarked;
