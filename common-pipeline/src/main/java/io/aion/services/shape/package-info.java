/** From YAML nodes to values of a declared shape. It knows no key, so other files of AION use it too. */
@NullMarked
package io.aion.services.shape;

import org.jspecify.annotations.NullMarked;
