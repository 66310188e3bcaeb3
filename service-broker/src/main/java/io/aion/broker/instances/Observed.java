package io.aion.broker.instances;

import io.aion.broker.instances.InstanceId.Numbered;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What was seen of the world. The backlogs must have been read after the runs, so that the queue of a run that has ended
 * is seen as it was left.
 *
 * @param runs at most one for each instance
 * @param backlogs of every number that is wanted or runs; one that is not there counts as not known
 * @param examined answers to what the last plan asked
 * @param stuck numbers whose kanban wait while none is handled
 * @param interventions what people have done since the last plan; each is in one plan only
 */
public record Observed(
        List<Run> runs,
        Map<Numbered, Backlog> backlogs,
        Map<Numbered, Examined> examined,
        Map<Numbered, Stuck> stuck,
        Map<Numbered, Intervention> interventions) {
    public Observed {
        runs = List.copyOf(runs);
        backlogs = Map.copyOf(backlogs);
        examined = Map.copyOf(examined);
        stuck = Map.copyOf(stuck);
        interventions = Map.copyOf(interventions);
    }

    /** What was seen of one number, with its runs. */
    ObservedNumber of(Numbered key, List<Run> its) {
        return new ObservedNumber(
                its,
                backlog(key),
                Optional.ofNullable(examined.get(key)),
                Optional.ofNullable(stuck.get(key)),
                Optional.ofNullable(interventions.get(key)));
    }

    Backlog backlog(Numbered key) {
        return backlogs.getOrDefault(key, new Backlog.Unknown());
    }
}
