package io.aion.status.rules;

/** Keeps earlier states of rules, which an erasure must reach too. */
public interface RuleStateCopies {

    /** Removes the entries that the erasure covers. */
    void erase(StateErasure which);
}
