/** Decides a roll-out: which workers get a change next, and whether it does harm. docs/operating/rollout.md has the rules. */
@NullMarked
package io.aion.fleet.rollout;

import org.jspecify.annotations.NullMarked;
