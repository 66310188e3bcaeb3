/** The keys of {@code services.yml}: their table, the model that they give, and the JSON Schema for editors. */
@NullMarked
package io.aion.services.keys;

import org.jspecify.annotations.NullMarked;
