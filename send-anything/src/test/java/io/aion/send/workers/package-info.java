@NullMarked
package io.aion.send.workers;

import org.jspecify.annotations.NullMarked;
