/**
 * Corrections to the JSONata library. They replace the functions that differ from the reference implementation or could
 * run forever, and the comparisons that would silently be false.
 */
@NullMarked
package io.aion.rules.jsonata;

import org.jspecify.annotations.NullMarked;
