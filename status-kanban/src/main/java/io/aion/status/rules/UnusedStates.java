package io.aion.status.rules;

import io.aion.status.rules.group.RuleStore;
import io.aion.topology.Names.Instance;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/** Looks after the stored states of removed rules, which stay for a while in case the removal is rolled back. */
record UnusedStates(RuleStore store) {

    private static final Logger LOG = LoggerFactory.getLogger(UnusedStates.class);

    /**
     * Adds the hours to the age of each stored state that belongs to none of the given instances. A state is deleted
     * when it is too old.
     */
    void age(List<Instance> usedInstances, int hours) {
        try {
            store.ageUnused(usedInstances, hours);
        } catch (DataAccessException e) {
            LOG.debug(
                    "could not clean up the stored state of removed rules; AION retries in an hour: {}", e.toString());
        }
    }

    /** Erases from the unused states. Returns the number of changed entries, or empty if Redis fails. */
    Optional<Integer> erase(List<Instance> usedInstances, StateErasure erasure, boolean dryRun) {
        try {
            return Optional.of(store.eraseUnused(usedInstances, erasure::forRule, dryRun));
        } catch (DataAccessException e) {
            return Optional.empty();
        }
    }
}
