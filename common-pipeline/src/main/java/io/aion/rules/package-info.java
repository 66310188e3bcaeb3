/**
 * The rules {@code compute}, {@code window}, {@code alarm} and {@code schedule} as pure functions. status-kanban runs them live,
 * and aionctl in tests and trials. {@link io.aion.rules.RuleRun} is the simplest way to run one.
 */
@NullMarked
package io.aion.rules;

import org.jspecify.annotations.NullMarked;
