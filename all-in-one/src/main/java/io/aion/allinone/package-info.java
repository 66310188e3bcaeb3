/** Runs all of AION's services in one process. */
@NullMarked
package io.aion.allinone;

import org.jspecify.annotations.NullMarked;
