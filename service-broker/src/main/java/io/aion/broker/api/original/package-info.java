/** The gRPC services that the original's aionctl and workers call. Nothing here is loaded while their port is closed. */
@NullMarked
package io.aion.broker.api.original;

import org.jspecify.annotations.NullMarked;
