/**
 * Explains why an instance is not running and what to do about it. Platform-specific causes come from a
 * {@link io.aion.broker.explain.CauseSource}. All other causes are derived by pure functions.
 */
@NullMarked
package io.aion.broker.explain;

import org.jspecify.annotations.NullMarked;
