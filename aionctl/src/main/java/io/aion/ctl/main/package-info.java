/** The start of the program, and the list of all commands. */
@NullMarked
package io.aion.ctl.main;

import org.jspecify.annotations.NullMarked;
