/**
 * The rules {@code compute}, {@code window}, {@code alarm} and {@code schedule} as pure functions. The service
 * status-kanban runs them live, and aionctl runs them in tests and dry runs. {@link io.aion.rules.RuleRunner} is the
 * simplest way to run a rule.
 */
@NullMarked
package io.aion.rules;

import org.jspecify.annotations.NullMarked;
