/** Which rules of services.yml run together. No clock, no I/O. */
@NullMarked
package io.aion.status.rules.plan;

import org.jspecify.annotations.NullMarked;
