package io.aion.avis.picks.state;

import io.aion.avis.picks.groups.GroupCache;
import io.aion.avis.picks.groups.LineTokenizer;
import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.rules.RuleTimeBudget;
import java.util.List;
import java.util.Optional;

/** The limits, rules and caches that all services share for picking important log lines. */
record SharedPickState(
        PickLimits limits,
        List<PickRule> rules,
        GroupCache groupCache,
        LineTokenizer tokenizer,
        RuleTimeBudget budget) {

    Optional<PickRule> findRule(String name) {
        return name.isEmpty()
                ? Optional.empty()
                : rules.stream().filter(rule -> rule.name().equals(name)).findFirst();
    }
}
