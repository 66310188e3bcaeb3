/** From a master's file to the part of each worker. */
@NullMarked
package io.aion.services.split;

import org.jspecify.annotations.NullMarked;
