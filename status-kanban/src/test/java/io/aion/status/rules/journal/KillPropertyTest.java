package io.aion.status.rules.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.rules.Output;
import io.aion.rules.Rule;
import io.aion.rules.RuleContext;
import io.aion.rules.RuleRun;
import io.aion.rules.StateEntry;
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
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Kills a host between any two of its effects. Its outputs must be those of the same rules in memory, without a kill. */
class KillPropertyTest {

    private static final long START = Instant.parse("2026-03-02T08:00:00Z").toEpochMilli();
    private static final long END = START + 100_000_000;
    private static final Map<String, Object> WINDOW =
            Map.of("every", "2s", "by", "m", "fields", Map.of("v", List.of("min", "mean", "max", "sum", "increase")));

    private int kills;

    @Test
    void aThousandKillsChangeNoRowAndNoAlarm() {
        Seeds.once(random -> {
            while (kills < 1_000) {
                List<Message> readings = readings(random);
                List<Message> rows = same("window", WINDOW, readings, random);
                same("alarm", Map.of("when", "v.max > 8", "by", "m"), rows, random);
                same("alarm", Map.of("when", "v > 3", "for", "1s", "until", "v < 2", "by", "m"), readings, random);
                same("alarm", Map.of("silence", "2s", "by", "m"), readings, random);
            }
        });
    }

    /** Returns what the killed host has sent, with the repetitions. */
    private List<Message> same(String kind, Map<String, Object> settings, List<Message> queue, Random random) {
        Rule rule = Rule.of(kind, settings, RuleContext.NONE);
        RuleRun run = new RuleRun(rule, END);
        List<Output> expected = new ArrayList<>();
        distinct(queue).forEach(one -> expected.addAll(run.receive(one.kanban(), one.time(), END)));
        expected.addAll(run.advance(2 * END));

        Host host = new Host(kind, rule, queue, random);
        while (!host.run()) {
            kills++;
        }

        assertThat(distinct(host.sent))
                .extracting(one -> new Output(one.kanban(), one.time()))
                .isNotEmpty()
                .containsExactlyElementsOf(expected);
        assertThat(host.store.keySet()).noneMatch(field -> field.startsWith("output:"));
        return host.sent;
    }

    /** As a receiver drops a kanban whose id it has seen. */
    private static List<Message> distinct(List<Message> messages) {
        Map<String, Message> byId = new LinkedHashMap<>();
        messages.forEach(one -> byId.putIfAbsent(one.trail().id(), one));
        return List.copyOf(byId.values());
    }

    /** Their sender is killed too, and then repeats its last ones. */
    private static List<Message> readings(Random random) {
        List<Message> readings = new ArrayList<>();
        long time = START;
        for (int i = 0; i < 200; i++) {
            time += 100L * random.nextInt(random.nextInt(10) == 0 ? 50 : 5);
            String id = KanbanId.first(Clock.fixed(Instant.ofEpochMilli(time), ZoneOffset.UTC));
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
            return KanbanId.time(trail.flow()).orElseThrow();
        }
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Has the effects of StatefulRule, on a map and two lists that outlive it. */
    private static final class Host {
        final Map<String, String> store = new HashMap<>();
        final List<Message> sent = new ArrayList<>();
        private final String kind;
        private final Rule rule;
        private final List<Message> queue;
        private final Random random;
        private int acknowledged;

        Host(String kind, Rule rule, List<Message> queue, Random random) {
            this.kind = kind;
            this.rule = rule;
            this.queue = queue;
            this.random = random;
        }

        /** Returns false if it was killed before the end. */
        boolean run() {
            RuleJournal journal = new RuleJournal(kind, rule, new Instance("rule", 1), Map.copyOf(store), END);
            try {
                step(journal, RuleJournal::start);
                for (int next = acknowledged; next < queue.size(); next++) {
                    Message one = queue.get(next);
                    step(journal, it -> it.receive(one.kanban(), one.trail(), one.time(), 1));
                    acknowledged = random.nextInt(4) == 0 ? next + 1 : acknowledged;
                }
                acknowledged = queue.size();
                while (journal.nextTime() != StateEntry.NEVER) {
                    step(journal, it -> it.wake(it.nextTime()));
                }
                step(journal, _ -> {});
                return true;
            } catch (Killed e) {
                return false;
            }
        }

        private void step(RuleJournal journal, Consumer<RuleJournal> change) {
            change.accept(journal);
            journal.commit().ifPresent(commit -> {
                mayBeKilled(60);
                assertThat(store.getOrDefault(RuleJournal.VERSION, "0")).isEqualTo(Long.toString(commit.version()));
                store.putAll(commit.written());
                store.keySet().removeAll(commit.removed());
                for (UnsentOutput output : commit.outputs()) {
                    mayBeKilled(15);
                    sent.add(new Message(output.kanban(), output.trail()));
                    mayBeKilled(15);
                    journal.sent(output.sequence());
                }
            });
            mayBeKilled(60);
        }

        private void mayBeKilled(int oneIn) {
            if (random.nextInt(oneIn) == 0) {
                throw new Killed();
            }
        }
    }
}
