/**
 * The messaging types that microservices use. They are public API, and so stay in this package. The implementation is
 * in subpackages, and each subpackage imports only from those listed before it: {@code connection}, {@code message},
 * {@code state}, {@code sending}, {@code receiving}, {@code handling}.
 */
@NullMarked
package io.aion.messaging;

import org.jspecify.annotations.NullMarked;
