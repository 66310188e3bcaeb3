package io.aion.ctl.trial.cases;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.trial.cases.TestCase.Content;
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
public final class Verdict implements Pipeline.Observer {

    /** The maximum number of kanban to keep beyond the expected number. */
    private static final int MAX_EXTRA = 1_000;

    private static final int MAX_SHOWN = 3;

    /** A kanban that has arrived. The reason says why it was dead-lettered, and is otherwise empty. */
    private record Arrival(OutputKanban kanban, String reason) {}

    /** The expected and actual kanban of one microservice. */
    private static final class Arrivals {
        private final List<Content> expected;
        private final List<Arrival> kept = new ArrayList<>();
        private long count;

        Arrivals(List<Content> expected) {
            this.expected = expected;
        }

        void add(OutputKanban kanban, String reason) {
            if (count++ < expected.size() + MAX_EXTRA) {
                // Insert in order of send time, which is the order of arrival in production. The test pipeline uses
                // another order: within a batch, it delivers all kanban of one sender before those of the next.
                int index = kept.size();
                while (index > 0 && kept.get(index - 1).kanban().at().isAfter(kanban.at())) {
                    index--;
                }
                kept.add(index, new Arrival(kanban, reason));
            }
        }
    }

    private final TestCase test;
    private final Wiring wiring;
    private final CoverageGaps gaps;
    private final LateRows lateRows;
    private final Map<String, Arrivals> received = new LinkedHashMap<>();
    /** The dead-lettered and unrouted kanban. AION calls both "parked". */
    private final Map<String, Arrivals> parked = new LinkedHashMap<>();

    private final Map<String, Placeholders> placeholders = new HashMap<>();

    Verdict(TestCase test, Wiring wiring, CoverageGaps gaps) {
        this.test = test;
        this.wiring = wiring;
        this.gaps = gaps;
        lateRows = new LateRows(wiring);
        test.expect().forEach((name, kanban) -> received.put(name, new Arrivals(kanban)));
        test.dead().forEach((name, kanban) -> parked.put(name, new Arrivals(kanban)));
    }

    @Override
    public void received(Instance receiver, OutputKanban kanban) {
        if (received.get(receiver.service()) instanceof Arrivals arrivals) {
            arrivals.add(kanban, "");
        }
        String name = receiver.service();
        gaps.received(name, kanban);
        lateRows.received(name, kanban);
        // Connectors do not run in a test, so predict whether they would reject the kanban. A connector's settings may
        // refer to fields of a kanban through placeholders. It rejects a kanban that lacks such a field.
        placeholders
                .computeIfAbsent(name, _ -> Placeholders.of(wiring, name))
                .rejectionReason(kanban.kanban())
                .ifPresent(reason -> {
                    if (test.dead().containsKey(name)) {
                        parked(name, kanban, reason);
                    } else {
                        gaps.wouldReject(name, reason);
                    }
                });
    }

    @Override
    public void parked(String service, OutputKanban kanban, String reason) {
        parked.computeIfAbsent(service, _ -> new Arrivals(List.of())).add(kanban, reason);
    }

    /** Returns the failure messages, or an empty list if the test has passed. */
    public List<String> failures() {
        List<String> lines = new ArrayList<>();
        parked.forEach((name, arrivals) -> lines.addAll(failures(name, "gave up", arrivals)));
        received.forEach((name, arrivals) -> lines.addAll(failures(name, "received", arrivals)));
        lines.addAll(gaps.failures());
        lines.addAll(lateRows.failures());
        return lines;
    }

    /** Returns warnings about parts that were not tested, and about problems outside the expectations. */
    public List<String> warnings() {
        return gaps.warnings();
    }

    /** Returns the kanban that each microservice in {@code expect} has received. */
    Map<String, List<Content>> received() {
        return contents(received);
    }

    /** Returns the kanban that each microservice has dead-lettered. */
    Map<String, List<Content>> parked() {
        return contents(parked);
    }

    private static Map<String, List<Content>> contents(Map<String, Arrivals> all) {
        Map<String, List<Content>> contents = new LinkedHashMap<>();
        all.forEach((name, arrivals) -> {
            if (arrivals.count > arrivals.kept.size()) {
                throw CommandFailedException.refused("a test would have to list " + arrivals.count + " kanban of "
                        + name + "; write a shorter one by hand");
            }
            contents.put(
                    name,
                    arrivals.kept.stream()
                            .map(arrival -> Content.of(arrival.kanban()))
                            .toList());
        });
        return contents;
    }

    /** Compares the expected and actual kanban position by position, and describes the first mismatches. */
    private List<String> failures(String name, String verb, Arrivals arrivals) {
        List<String> lines = new ArrayList<>();
        int mismatches = 0;
        for (int i = 0; i < Math.max(arrivals.expected.size(), arrivals.kept.size()); i++) {
            Content expected = i < arrivals.expected.size() ? arrivals.expected.get(i) : null;
            Arrival arrival = i < arrivals.kept.size() ? arrivals.kept.get(i) : null;
            if ((expected == null || arrival == null || !expected.matches(arrival.kanban()))
                    && ++mismatches <= MAX_SHOWN) {
                lines.addAll(describeMismatch(i + 1, expected, verb, arrival));
            }
        }
        if (mismatches > MAX_SHOWN) {
            lines.add("  ... and further ones");
        }
        if (mismatches > 0) {
            String expected = arrivals.count == arrivals.expected.size()
                    ? "but not the expected ones"
                    : "expected " + arrivals.expected.size();
            lines.addFirst(name + " " + verb + " " + arrivals.count + " kanban, " + expected);
        }
        return lines;
    }

    private List<String> describeMismatch(
            int number, @Nullable Content expected, String verb, @Nullable Arrival arrival) {
        List<String> lines = new ArrayList<>();
        lines.add("  %-4s expected  %s".formatted(number + ".", expected == null ? "nothing" : expected.line()));
        lines.add("       %-8s  %s"
                .formatted(
                        verb,
                        arrival == null
                                ? "nothing"
                                : Content.of(arrival.kanban()).line()));
        if (arrival != null) {
            OutputKanban kanban = arrival.kanban();
            String time = test.given().stream().anyMatch(TestCase.Play.class::isInstance)
                    ? "at " + kanban.at()
                    : "after " + Duration.between(test.start(), kanban.at()).toMillis() / 1_000.0 + " s";
            lines.add("       way       " + kanban.route() + " here, " + time);
            if (!arrival.reason().isEmpty()) {
                lines.add("       reason    " + arrival.reason());
            }
        }
        return lines;
    }
}
