/** The ready-mades that come with AION, and what each declares about itself. */
@NullMarked
package io.aion.catalog;

import org.jspecify.annotations.NullMarked;
