/** The model of {@code services.yml}, and {@code ServicesParser}, which makes it: yaml, then shape, then keys, then check. */
@NullMarked
package io.aion.services;

import org.jspecify.annotations.NullMarked;
