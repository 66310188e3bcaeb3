/**
 * Validates YAML nodes against their shapes (declared types). The package knows no specific keys, so it serves both
 * services.yml and AION's other configuration files.
 */
@NullMarked
package io.aion.services.shape;

import org.jspecify.annotations.NullMarked;
