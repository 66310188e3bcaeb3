/** What differs between two files, and edits of a file that keep its comments. */
@NullMarked
package io.aion.services.change;

import org.jspecify.annotations.NullMarked;
