/** From bytes to YAML nodes with their lines: encodings, limits, and the causes of broken syntax. */
@NullMarked
package io.aion.services.yaml;

import org.jspecify.annotations.NullMarked;
