@NullMarked
package io.aion.avis.userpages.followed;

import org.jspecify.annotations.NullMarked;
