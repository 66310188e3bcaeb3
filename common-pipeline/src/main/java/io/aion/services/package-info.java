/**
 * The model of {@code services.yml}. The parser builds it in four stages, each in its own subpackage: {@code yaml},
 * {@code shape}, {@code keys} and {@code check}.
 */
@NullMarked
package io.aion.services;

import org.jspecify.annotations.NullMarked;
