/** Writes a device into one encrypted file, and makes a machine that device again. It works on the folders of this machine. */
@NullMarked
package io.aion.ctl.backup;

import org.jspecify.annotations.NullMarked;
