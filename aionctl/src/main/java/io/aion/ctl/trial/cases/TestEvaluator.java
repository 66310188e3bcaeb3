package io.aion.ctl.trial.cases;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.trial.cases.TestCase.KanbanSpec;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.Placeholders;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the kanban that arrive during a test, and compares them with the expectations. */
public final class TestEvaluator implements Pipeline.Observer {

    /** The maximum number of kanban to keep beyond the expected number. */
    private static final int MAX_EXTRA_KANBAN = 1_000;

    private static final int MAX_MISMATCHES_SHOWN = 3;

    /** A kanban that has arrived. The reason says why it was dead-lettered, and is otherwise empty. */
    private record Arrival(OutputKanban kanban, String reason) {}

    /** The expected and actual kanban of one microservice. */
    private static final class Arrivals {
        private final List<KanbanSpec> expected;
        private final List<Arrival> actual = new ArrayList<>();
        private long totalCount;

        Arrivals(List<KanbanSpec> expected) {
            this.expected = expected;
        }

        void add(OutputKanban kanban, String reason) {
            if (totalCount++ < expected.size() + MAX_EXTRA_KANBAN) {
                // Insert in order of send time, which is the order of arrival in production. The test pipeline uses
                // another order: within a batch, it delivers all kanban of one sender before those of the next.
                int index = actual.size();
                while (index > 0 && actual.get(index - 1).kanban().sentAt().isAfter(kanban.sentAt())) {
                    index--;
                }
                actual.add(index, new Arrival(kanban, reason));
            }
        }
    }

    private final TestCase test;
    private final Wiring wiring;
    private final CoverageGaps gaps;
    private final LateRowDetector lateRowDetector;
    private final Map<String, Arrivals> receivedByService = new LinkedHashMap<>();
    /** The dead-lettered and unrouted kanban. {@link #onParked} receives both kinds. */
    private final Map<String, Arrivals> deadLettersByService = new LinkedHashMap<>();

    private final Map<String, Placeholders> placeholders = new HashMap<>();

    TestEvaluator(TestCase test, Wiring wiring, CoverageGaps gaps) {
        this.test = test;
        this.wiring = wiring;
        this.gaps = gaps;
        lateRowDetector = new LateRowDetector(wiring);
        test.expect().forEach((name, kanban) -> receivedByService.put(name, new Arrivals(kanban)));
        test.dead().forEach((name, kanban) -> deadLettersByService.put(name, new Arrivals(kanban)));
    }

    @Override
    public void onReceived(Instance receiver, OutputKanban kanban) {
        if (receivedByService.get(receiver.service()) instanceof Arrivals arrivals) {
            arrivals.add(kanban, "");
        }
        String name = receiver.service();
        gaps.recordDelivery(name, kanban);
        lateRowDetector.recordDelivery(name, kanban);
        // Connectors do not run in a test, so predict whether they would reject the kanban. A connector's settings may
        // refer to fields of a kanban through placeholders. It rejects a kanban that lacks such a field.
        placeholders
                .computeIfAbsent(name, _ -> Placeholders.of(wiring, name))
                .rejectionReason(kanban.kanban())
                .ifPresent(reason -> {
                    if (test.dead().containsKey(name)) {
                        onParked(name, kanban, reason);
                    } else {
                        gaps.recordRejection(name, reason);
                    }
                });
    }

    @Override
    public void onParked(String service, OutputKanban kanban, String reason) {
        deadLettersByService
                .computeIfAbsent(service, _ -> new Arrivals(List.of()))
                .add(kanban, reason);
    }

    /** Returns the failure messages, or an empty list if the test has passed. */
    public List<String> failures() {
        List<String> lines = new ArrayList<>();
        deadLettersByService.forEach((name, arrivals) -> lines.addAll(failures(name, "failed on", arrivals)));
        receivedByService.forEach((name, arrivals) -> lines.addAll(failures(name, "received", arrivals)));
        lines.addAll(gaps.failures());
        lines.addAll(lateRowDetector.failures());
        return lines;
    }

    /** Returns warnings about parts that were not tested, and about problems outside the expectations. */
    public List<String> warnings() {
        return gaps.warnings();
    }

    /** Returns the kanban that each microservice in {@code expect} has received. */
    Map<String, List<KanbanSpec>> receivedKanban() {
        return toSpecs(receivedByService);
    }

    /** Returns the kanban that each microservice has dead-lettered. */
    Map<String, List<KanbanSpec>> deadLetteredKanban() {
        return toSpecs(deadLettersByService);
    }

    private static Map<String, List<KanbanSpec>> toSpecs(Map<String, Arrivals> arrivalsByService) {
        Map<String, List<KanbanSpec>> specs = new LinkedHashMap<>();
        arrivalsByService.forEach((name, arrivals) -> {
            if (arrivals.totalCount > arrivals.actual.size()) {
                throw CommandFailedException.refused("too many kanban to generate a test: the test would have to list "
                        + arrivals.totalCount + " expected kanban for " + name + ". Write a shorter test manually");
            }
            specs.put(
                    name,
                    arrivals.actual.stream()
                            .map(arrival -> KanbanSpec.of(arrival.kanban()))
                            .toList());
        });
        return specs;
    }

    /** Compares the expected and actual kanban position by position, and describes the first mismatches. */
    private List<String> failures(String name, String verb, Arrivals arrivals) {
        List<String> lines = new ArrayList<>();
        int mismatches = 0;
        for (int i = 0; i < Math.max(arrivals.expected.size(), arrivals.actual.size()); i++) {
            KanbanSpec expected = i < arrivals.expected.size() ? arrivals.expected.get(i) : null;
            Arrival arrival = i < arrivals.actual.size() ? arrivals.actual.get(i) : null;
            if ((expected == null || arrival == null || !expected.matches(arrival.kanban()))
                    && ++mismatches <= MAX_MISMATCHES_SHOWN) {
                lines.addAll(describeMismatch(i + 1, expected, verb, arrival));
            }
        }
        if (mismatches > MAX_MISMATCHES_SHOWN) {
            lines.add("  ... and further ones");
        }
        if (mismatches > 0) {
            String expectationText = arrivals.totalCount == arrivals.expected.size()
                    ? "but not the expected ones"
                    : "expected " + arrivals.expected.size();
            lines.addFirst(name + " " + verb + " " + arrivals.totalCount + " kanban, " + expectationText);
        }
        return lines;
    }

    private List<String> describeMismatch(
            int position, @Nullable KanbanSpec expected, String verb, @Nullable Arrival arrival) {
        List<String> lines = new ArrayList<>();
        lines.add("  %-4s expected  %s".formatted(position + ".", expected == null ? "nothing" : expected.toLine()));
        lines.add("       %-8s  %s"
                .formatted(
                        verb,
                        arrival == null
                                ? "nothing"
                                : KanbanSpec.of(arrival.kanban()).toLine()));
        if (arrival != null) {
            OutputKanban kanban = arrival.kanban();
            String time = test.given().stream().anyMatch(TestCase.Play.class::isInstance)
                    ? "at " + kanban.sentAt()
                    : "after " + Duration.between(test.start(), kanban.sentAt()).toMillis() / 1_000.0 + " s";
            lines.add("       way       " + kanban.formatRoute() + " here, " + time);
            if (!arrival.reason().isEmpty()) {
                lines.add("       reason    " + arrival.reason());
            }
        }
        return lines;
    }
}
