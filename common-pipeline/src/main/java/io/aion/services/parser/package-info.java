/** Reads {@code services.yml}: from bytes, through its keys and all checks, to the model or the faults. */
@NullMarked
package io.aion.services.parser;

import org.jspecify.annotations.NullMarked;
