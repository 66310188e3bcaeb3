/**
 * What AION changes of the library for JSONata: functions that differ from the reference implementation or could run without end, and
 * comparisons that would be false in silence.
 */
@NullMarked
package io.aion.rules.jsonata;

import org.jspecify.annotations.NullMarked;
