/** The data and the controls of a screen, the dashboard that AION generates from a page's {@code show} setting. */
@NullMarked
package io.aion.avis.userpages.show;

import org.jspecify.annotations.NullMarked;
