package io.aion.status.rules.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.message.LogBatch;
import io.aion.rules.LimitTable;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleOutput;
import io.aion.rules.RuleRunner;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.status.rules.plan.RuleAdoption;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.status.rules.plan.RuleGroupPlanner;
import io.aion.testing.Seeds;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills a simulated group of rules (built-in processing steps), or cuts its power, between any two of its side effects.
 * Its outputs must equal those of the same rules run in memory. The sender "s" produces readings with a machine m and a
 * value v. A row is the output of a time window.
 */
@Tag("more")
class KillPropertyTest {

    private static final long START = Instant.parse("2026-03-02T08:00:00Z").toEpochMilli();
    private static final long END = START + 100_000_000;
    private static final ServicesFile FILE =
            ServicesParser.parse("""
            microservices:
              scale:
                readyMade: {compute: {set: {v: v + 1}}}
                nextService: {default: [{name: rows}, {name: high}, {name: silent}]}
              rows:
                readyMade: {window: {every: 2s, by: m, fields: {v: [min, mean, max, sum]}}}
                nextService: {default: [{name: peak}, {name: copy}]}
              copy: {readyMade: {compute: {where: v.max > 0}}, nextService: {default: [{name: sink}]}}
              peak: {readyMade: {alarm: {when: v.max > 8, by: m}}}
              high: {readyMade: {alarm: {when: v > 4, for: 1s, until: v < 3, by: m}}}
              silent: {readyMade: {alarm: {silence: 2s, by: m}}}
              sink: {}
            """.getBytes(UTF_8), "services.yml").file().orElseThrow();
    private static final List<RuleDefinition> GROUP = RuleGroupPlanner.plan(
                    RuleAdoption.complete(FILE), Map.of(), _ -> LimitTable.NONE, "")
            .iterator()
            .next();

    private int kills;

    @Test
    void aThousandKillsChangeNoRowAndNoAlarm() {
        Seeds.once(random -> {
            while (kills < 1_000) {
                List<Message> readings = readings(random);
                Host host = new Host(readings, random);
                while (!host.run()) {
                    kills++;
                }

                List<RuleOutput> scaled = inMemory("scale", outputs(readings, "s"));
                List<RuleOutput> rows = inMemory("rows", scaled);
                // Maps each rule at the end of a pipeline to its inputs.
                Map.of("copy", rows, "peak", rows, "high", scaled, "silent", scaled)
                        .forEach((rule, inputs) -> assertThat(outputs(host.sent, rule))
                                .as(rule)
                                .isNotEmpty()
                                .isEqualTo(inMemory(rule, inputs)));
                // No unconfirmed output is left in the store.
                host.store
                        .values()
                        .forEach(hash -> assertThat(hash.keySet()).noneMatch(field -> field.startsWith("output:")));
            }
        });
    }

    /** Returns the expected outputs of one rule, run without kills or a store. */
    private static List<RuleOutput> inMemory(String rule, List<RuleOutput> inputs) {
        RuleRunner run = new RuleRunner(FILE.createRule(FILE.microservice(rule).orElseThrow()), Map.of(), END);
        List<RuleOutput> outputs = new ArrayList<>();
        inputs.forEach(one -> outputs.addAll(run.receive(new RuleInput(one.kanban(), "", one.time(), END), END)));
        outputs.addAll(run.advance(2 * END));
        return outputs;
    }

    private static List<RuleOutput> outputs(List<Message> messages, String sender) {
        return distinct(messages).stream()
                .filter(one -> one.trail().service().equals(sender))
                .map(one -> new RuleOutput(one.kanban().withProcessNumber(0), one.time()))
                .toList();
    }

    /** Removes duplicates by id, as a receiver does. */
    private static List<Message> distinct(List<Message> messages) {
        Map<String, Message> byId = new LinkedHashMap<>();
        messages.forEach(one -> byId.putIfAbsent(one.trail().id(), one));
        return List.copyOf(byId.values());
    }

    /** Generates readings from a sender that is sometimes killed too, and then repeats its last readings. */
    private static List<Message> readings(Random random) {
        List<Message> readings = new ArrayList<>();
        long time = START;
        for (int i = 0; i < 200; i++) {
            // Most gaps are below 0.5 s. One in ten lasts up to 5 s, which can raise the silence alarm.
            time += 100L * random.nextInt(random.nextInt(10) == 0 ? 50 : 5);
            String id = KanbanId.newFlowId(Clock.fixed(Instant.ofEpochMilli(time), ZoneOffset.UTC));
            Number value = random.nextBoolean() ? (Number) random.nextInt(10) : (Number) (random.nextInt(100) / 10.0);
            readings.add(
                    new Message(Kanban.of(Map.of("m", random.nextInt(3), "v", value)), Trail.first(id, "s", 1, 0)));
            if (random.nextInt(40) == 0) {
                readings.addAll(List.copyOf(readings.subList(Math.max(0, readings.size() - 9), readings.size())));
            }
        }
        return readings;
    }

    private record Message(Kanban kanban, Trail trail) {
        long time() {
            return KanbanId.timestampMillis(trail.flow()).orElseThrow();
        }
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Simulates the side effects of GroupRun on maps and lists that survive a kill. */
    private static final class Host implements LinkedRule.RuleRuntime {
        final List<Message> sent = new ArrayList<>();
        /** The Redis hash of each rule. A power cut resets it to {@code synced}, the content on disk. */
        Map<Instance, Map<String, String>> store = new HashMap<>();

        private Map<Instance, Map<String, String>> synced = Map.of();
        private final Map<Instance, RuleJournal> journals = new HashMap<>();
        private final List<Message> queue;
        private final Random random;
        private int acknowledged;

        Host(List<Message> queue, Random random) {
            this.queue = queue;
            this.random = random;
        }

        /** Runs the group, and returns false if it was killed before the end. */
        boolean run() {
            Map<Instance, LinkedRule> rules = new LinkedHashMap<>();
            for (RuleDefinition rule : GROUP) {
                RuleJournal journal =
                        new RuleJournal(rule, store.getOrDefault(rule.instance(), Map.of()), END, rule.folderName());
                journals.put(rule.instance(), journal);
                rules.put(
                        rule.instance(), new LinkedRule(rule, journal, next -> requireNonNull(rules.get(next)), this));
            }
            List<LinkedRule> inOrder = List.copyOf(rules.values());
            try {
                inOrder.reversed().forEach(LinkedRule::start);
                for (int next = acknowledged; next < queue.size(); next++) {
                    Message one = queue.get(next);
                    assertThat(inOrder.getFirst().receive(one.kanban(), one.trail(), one.time(), false))
                            .isEmpty();
                    if (random.nextInt(3) == 0) {
                        commit(next + 1);
                    }
                }
                for (LinkedRule rule : inOrder) {
                    while (rule.fireNextTimer(2 * END)) {
                        commit(queue.size());
                    }
                }
                // The second commit removes the outputs that were confirmed after the first.
                commit(queue.size());
                commit(queue.size());
                return true;
            } catch (Killed e) {
                boolean powerCut = random.nextBoolean();
                store = powerCut ? new HashMap<>(synced) : store;
                return false;
            }
        }

        private void commit(int handled) {
            mayBeKilled();
            journals.forEach((instance, journal) -> {
                JournalCommit commit = journal.takeCommit();
                Map<String, String> hash = new HashMap<>(store.getOrDefault(instance, Map.of()));
                assertThat(hash.getOrDefault(RuleJournal.VERSION_FIELD, "0"))
                        .isEqualTo(Long.toString(commit.version()));
                hash.putAll(commit.writtenFields());
                hash.keySet().removeAll(commit.removedFields());
                store.put(instance, hash);
            });
            for (RuleJournal journal : journals.values()) {
                for (UnsentOutput output : journal.takeOutputs()) {
                    mayBeKilled();
                    sent.add(new Message(output.kanban(), output.trail()));
                    journal.markConfirmed(output.sequence());
                }
            }
            if (random.nextBoolean()) {
                synced = Map.copyOf(store);
                mayBeKilled();
                acknowledged = handled;
            }
        }

        private void mayBeKilled() {
            if (random.nextInt(12) == 0) {
                throw new Killed();
            }
        }

        @Override
        public long nowMicros() {
            return END * 1_000;
        }

        @Override
        public boolean wasRerouted(long time) {
            return false;
        }

        @Override
        public boolean wasReceivedByFormerRoute(Trail trail) {
            return false;
        }

        @Override
        public boolean tryAcceptDirect() {
            return true;
        }

        @Override
        public void onRejected(String reason) {
            throw new AssertionError(reason);
        }

        @Override
        public boolean hasPending(long from, long until) {
            return false;
        }

        @Override
        public void onHandlerStart(Trail trail) {}

        @Override
        public void onHandled(Kanban kanban, List<RuleOutput> outputs) {}

        @Override
        public void logReceipt(Trail trail) {}

        @Override
        public void logCopy(LogBatch.KanbanCopy copy, boolean ends) {}
    }
}
