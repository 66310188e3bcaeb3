/**
 * Decides what a rule (a built-in microservice, such as an alarm) stores and sends, so that a crash at any point does
 * not change its results. This package uses no clock or I/O.
 */
@NullMarked
package io.aion.status.rules.journal;

import org.jspecify.annotations.NullMarked;
