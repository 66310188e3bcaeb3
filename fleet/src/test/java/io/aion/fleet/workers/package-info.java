@NullMarked
package io.aion.fleet.workers;

import org.jspecify.annotations.NullMarked;
