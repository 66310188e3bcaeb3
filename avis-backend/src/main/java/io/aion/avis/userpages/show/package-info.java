/** The data and the controls of a screen. */
@NullMarked
package io.aion.avis.userpages.show;

import org.jspecify.annotations.NullMarked;
