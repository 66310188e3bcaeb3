/** Protects files from deletion if the user's database tables list them. */
@NullMarked
package io.aion.sweeper.tables;

import org.jspecify.annotations.NullMarked;
