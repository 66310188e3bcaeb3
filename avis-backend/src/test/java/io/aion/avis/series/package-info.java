@NullMarked
package io.aion.avis.series;

import org.jspecify.annotations.NullMarked;
