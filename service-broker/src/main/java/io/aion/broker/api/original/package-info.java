/**
 * The gRPC services for the aionctl and the workers of aion-core, the original AION. These classes are loaded only if
 * the port is enabled.
 */
@NullMarked
package io.aion.broker.api.original;

import org.jspecify.annotations.NullMarked;
