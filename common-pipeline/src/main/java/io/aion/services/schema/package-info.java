/** Writes the JSON Schema of {@code services.yml}, for editors. */
@NullMarked
package io.aion.services.schema;

import org.jspecify.annotations.NullMarked;
