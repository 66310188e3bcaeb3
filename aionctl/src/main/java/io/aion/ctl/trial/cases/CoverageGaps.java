package io.aion.ctl.trial.cases;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.catalog.Trait;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Placeholders;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.services.Microservice;
import io.aion.services.Spelling;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Detects parts of the pipeline that a test did not exercise. Such a gap fails the test if it makes an expectation
 * meaningless, or is probably due to a typo. Other gaps cause a warning.
 *
 * <p>Gaps arise because a test runs only the microservices in {@code servicesToRun}. For example, connectors with side
 * effects never run. A test can replace them with stubs, which it lists under {@code answers}.
 */
final class CoverageGaps {

    private final TestCase test;
    private final Wiring wiring;
    private final Set<String> servicesToRun;
    /** The microservices that received kanban but did not run. */
    private final Set<String> idleReceivers = new TreeSet<>();
    /** The microservices that sent kanban, whether they ran or the test simulated them. */
    private final Set<String> senders = new HashSet<>();

    private final Set<String> failures = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    CoverageGaps(TestCase test, Wiring wiring, Set<String> servicesToRun) {
        this.test = test;
        this.wiring = wiring;
        this.servicesToRun = servicesToRun;
    }

    void recordDelivery(String receiver, OutputKanban kanban) {
        senders.add(kanban.sender().service());
        if (!servicesToRun.contains(receiver)) {
            idleReceivers.add(receiver);
        }
    }

    /**
     * Records that a connector would reject a kanban. This is only a warning, because a test may omit the fields that
     * are irrelevant to it.
     */
    void recordRejection(String connector, String reason) {
        warnings.add(connector + " would move a kanban to the dead-letter queue: " + reason);
    }

    /**
     * Evaluates the gaps after the test has run.
     *
     * @param unknownSenders the senders in the recordings that are not in services.yml
     */
    void evaluate(Set<String> unknownSenders) {
        for (String name : unknownSenders) {
            Optional<String> suggestion =
                    Spelling.nearest(name, wiring.services().keySet());
            // A name that resembles a known one is probably a typo, and fails the test.
            (suggestion.isPresent() ? failures : warnings)
                    .add("the recording has kanban from '" + name + "', but services.yml has no such microservice"
                            + suggestion
                                    .map(knownName -> " (did you mean " + knownName + "?)")
                                    .orElse(""));
        }
        if (senders.isEmpty() && test.given().stream().anyMatch(TestCase.Play.class::isInstance)) {
            failures.add("no kanban of the recording reached a microservice");
        }
        // Find the upstream microservices that received kanban, but neither ran nor were simulated. They send nothing,
        // so expecting "no kanban" downstream proves nothing, and fails the test. The gap is only a warning if the test
        // expects some kanban, or if the upstream microservice is a source, whose output need not depend on its input.
        test.expect()
                .forEach((name, expectedKanban) -> wiring.upstream(Set.of(name), servicesToRun::contains).stream()
                        .filter(sender -> idleReceivers.contains(sender) && !senders.contains(sender))
                        .forEach(sender -> (expectedKanban.isEmpty() && !isSource(sender) ? failures : warnings)
                                .add(sender + " received kanban but does not run in a test, so " + name
                                        + " gets nothing from it. Define the outputs of " + sender
                                        + " under 'answers' in the test")));
        // Expected dead letters can be checked fully only for a microservice that really runs. For a connector, the
        // test checks only that each kanban has the fields that its settings use as placeholders.
        for (String name : test.dead().keySet()) {
            if (!Placeholders.of(wiring, name).requiredFields().isEmpty()) {
                warnings.add(
                        name
                                + " is a built-in connector and does not run in a test, so its expected dead letters ('dead') were only partly checked. The test finds only one kind of failure: a kanban lacks a field that the connector's settings need");
            } else if (!servicesToRun.contains(name) || test.answers().containsKey(name)) {
                failures.add(
                        name + " does not run in this test, so its expected dead letters ('dead') can't be checked");
            }
        }
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns whether a connector is a source, whose output need not depend on its input. */
    private boolean isSource(String name) {
        return wiring.file()
                .microservice(name)
                .flatMap(Microservice::readyMade)
                .filter(connector -> ReadyMadeCatalog.hasTrait(connector.name(), Trait.SOURCE))
                .isPresent();
    }
}
