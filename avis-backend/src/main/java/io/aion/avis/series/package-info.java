/** The history of the numbers that pages show as curves. */
@NullMarked
package io.aion.avis.series;

import org.jspecify.annotations.NullMarked;
