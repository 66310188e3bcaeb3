/** Validates and parses values that users type, such as lengths of time. */
@NullMarked
package io.aion.text;

import org.jspecify.annotations.NullMarked;
