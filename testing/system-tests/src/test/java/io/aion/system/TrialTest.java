package io.aion.system;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.Seeds;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code aionctl try} (a dry run), {@code replay} and recordings on a whole device's log of kanban (messages).
 * The sources send kanban with past timestamps, 20 minutes apart, so no window or alarm falls due in real time while a
 * test runs. aionctl exits with 1 if a dry run differs from the log, and with 5 if it refuses a command. In a report,
 * "finished 60" means that a service sent 60 outputs. The log lists replayed kanban under the sender "(by hand)".
 */
@OnRabbitMq
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
@Tag("more")
class TrialTest {

    private static final Duration STEP = Duration.ofMinutes(20);
    private static final int STEPS = 60;
    /** The pipelines run in rounds of ten. */
    private static final int RANDOM_PIPELINES = Boolean.getBoolean("aion.long") ? 200 : 10;

    /** The services.yml that was last applied. */
    private final StringBuilder inEffect = new StringBuilder();

    private Path folder;
    private Device device;
    private Aionctl aionctl;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws IOException {
        folder = temporary;
        device = Device.onShared(
                folder, "--aion.service-broker.queue-limit=1MB", "--aion.service-broker.log-limit=100MB");
        aionctl = device.aionctl();
    }

    @AfterAll
    void stop() {
        if (device != null) {
            device.close();
        }
    }

    @Test
    void dryRunOfAChangeHasNoEffectButItsReplayDoes() throws Exception {
        Instant now = Instant.now();
        String file = """
                microservices:
                  press: {nextService: {default: [{name: to-bar}]}}
                  to-bar:
                    readyMade: {compute: {set: {bar: raw / 100}}}
                    nextService: {default: [{name: too-high}, {name: hourly}, {name: checker}]}
                  too-high:
                    readyMade: {alarm: {when: bar > 180}}
                    nextService: {default: [{name: foreman}]}
                  hourly:
                    readyMade: {window: {every: 1h, wait: %s, fields: {bar: [max]}}}
                    nextService: {default: [{name: history}]}
                  checker: {always: yes, command: %s}
                  history: {always: yes, command: %2$s}
                  foreman: {always: yes, command: [sleep, "600"]}
                """.formatted(waitAwayFromNow(now), Programs.part("Middle"));
        Path picture = Files.writeString(
                Files.createDirectories(device.data().resolve("press_1")).resolve("a.jpg"), "picture");
        apply(file);
        // All readings are 100 bar, except 170 bar at step 30. The file of step 11 is missing, so a command that needs
        // files skips that kanban. The note tests the CSV escaping of formulas.
        send(
                "press",
                now,
                step -> Kanban.of(Map.of("raw", step == 30 ? 17_000 : 10_000, "note", "=1+1"))
                        .withFiles(
                                picture.getParent().toString(),
                                step == 10 ? List.of("a.jpg") : step == 11 ? List.of("swept.jpg") : List.of()));
        await().atMost(Progress.LIMIT).until(() -> logged("checker").size() == STEPS);
        assertThat(awaitIdenticalDryRun("--run", "to-bar").out())
                .containsPattern("to-bar +finished 60, and would produce the same outputs");
        int windows = logged("hourly").size();

        // Two dry runs: a lower limit, which step 30 exceeds, and the unchanged file with the program "checker".
        Aionctl.Result lower = dryRun(file.replace("bar > 180", "bar > 160")).exits(1);
        Aionctl.Result program = dryRun(file, "--run", "checker").exits(0);

        assertThat(lower.out())
                .contains(
                        "60 kanban covering",
                        "finished 0, would finish 2: 1 more cleared, 1 more raised",
                        "would get 2 kanban instead of 0 (did not run)")
                .doesNotContain("to-bar");
        assertThat(program.err()).contains("will run with AION_TRIAL=true", "checker");
        assertThat(program.out())
                .contains(
                        "finished 59, and would produce the same outputs",
                        "1 more kanban were skipped",
                        "ms for each kanban");
        // Neither has added anything to the log.
        assertThat(logged("too-high")).isEmpty();
        assertThat(logged("checker")).hasSize(STEPS);
        checkRecordingsHaveEveryKanban();

        apply(file.replace("raw / 100", "raw / 50"));
        // A replay is refused without confirmation (-y), and if its target would forward the kanban.
        assertThat(aionctl.run("replay", "--since", "6h", "--to", "history")
                        .exits(5)
                        .err())
                .contains("through to-bar, hourly", "nothing was sent");
        assertThat(aionctl.run("replay", "--since", "6h", "--to", "to-bar", "-y")
                        .exits(5)
                        .err())
                .contains("would forward the kanban");
        String output = aionctl.run("replay", "--since", "6h", "--to", "history", "-y")
                .exits(0)
                .out();

        int sent = Integer.parseInt(output.replaceFirst("(?s) kanban sent to history.*", ""));
        // Six hours have 5 or 6 closed windows. The new formula doubles their maximum to 200.
        assertThat(sent).isBetween(5, 6);
        await().atMost(Progress.LIMIT)
                .until(() -> logged("history").size() == windows + sent
                        && logged("(by%20hand)").size() == sent);
        assertThat(logged("history").subList(0, sent))
                .allMatch(row -> row.at("/metadata/bar/max").asInt() == 200);
        assertThat(logged("(by%20hand)"))
                .allMatch(kanban -> kanban.path("key").asString().equals("replayed"));
        assertThat(logged("too-high")).isEmpty();
        assertThat(logged("hourly")).hasSize(windows);
        checkReplayToATargetThatForwards(file);
    }

    /** A replay to a service that forwards its input is allowed only if its receiver is named too. */
    private void checkReplayToATargetThatForwards(String file) {
        apply(file.replace("checker: {", "checker: {nextService: {default: [{name: foreman}]}, ")
                .replace("[{name: foreman}]}\n", "[]}\n"));
        assertThat(aionctl.run("replay", "--since", "6h", "--to", "checker", "-y")
                        .exits(5)
                        .err())
                .contains("checker would forward the kanban to foreman");

        String output = aionctl.run("replay", "--since", "6h", "--to", "checker,foreman", "-y")
                .exits(0)
                .out();

        // Six hours have up to 18 readings.
        assertThat(output.strip()).matches("1[78] kanban sent to checker");
    }

    /** A recording is a part of the log, saved as JSON lines or CSV. Step 10 is its 11th kanban. */
    private void checkRecordingsHaveEveryKanban() throws IOException {
        Path day = folder.resolve("day.jsonl");
        Path table = folder.resolve("day.csv");
        assertThat(aionctl.run("get", "kanban", "--service", "press", "--save", day.toString(), "--files")
                        .exits(0)
                        .err())
                .contains("saved 59 kanban", "1 more kanban were skipped");
        aionctl.run("get", "kanban", "--service", "press", "--from", "2d", "--save", table.toString())
                .exits(0);

        assertThat(folder.resolve("day.jsonl.files/11/a.jpg")).hasContent("picture");
        List<String> rows = Files.readAllLines(table);
        assertThat(rows).hasSize(STEPS + 1);
        assertThat(rows.subList(1, rows.size())).isSorted().allMatch(row -> row.contains(",'=1+1"));
    }

    @Test
    void randomRulesProduceTheSameOutputsInADryRunAsOnRabbitMq() {
        Seeds.once(random -> {
            for (int first = 0; first < RANDOM_PIPELINES; first += 10) {
                Instant now = Instant.now();
                StringBuilder file = new StringBuilder("microservices:\n");
                for (int i = first; i < first + 10; i++) {
                    String rule = addRandomRule("r" + i, 3, false, now, random, file);
                    file.append("  source-%d: {nextService: {default: [{name: %s}]}}\n".formatted(i, rule));
                }
                apply(file.toString());
                for (int i = first; i < first + 10; i++) {
                    // The last hours are quiet on each line, so that no alarm is pending.
                    send(
                            "source-" + i,
                            now,
                            step -> Kanban.of(Map.of(
                                    "x",
                                    step < STEPS - 12 ? random.nextInt(100) : 0,
                                    "left",
                                    STEPS - step,
                                    "line",
                                    step % 2)));
                }
                // Most rules must have outputs, or the comparison would prove little.
                int rules = file.toString().split("readyMade").length - 1;
                assertThat(awaitIdenticalDryRun("--all")
                                .out()
                                .lines()
                                .filter(line -> line.matches(".*finished [1-9].*")))
                        .hasSizeGreaterThan(rules / 2);
            }
        });
    }

    /** Adds a random rule and its successors, {@code depth} levels in all, to the file, and returns its name. */
    private static String addRandomRule(
            String name, int depth, boolean behindWindow, Instant now, Random random, StringBuilder file) {
        int kind = behindWindow ? random.nextInt(2) : random.nextInt(depth == 1 ? 5 : 4);
        String x = behindWindow ? "x.max" : "x";
        String settings = switch (kind) {
            case 0 ->
                "compute: {set: {y: %s * 0.%d}, key: \"%1$s > 50 ? 'high' : 'low'\"}"
                        .formatted(x, 1 + random.nextInt(99));
            case 1 -> "alarm: {when: %s > %d, until: %1$s < 20}".formatted(x, 20 + random.nextInt(60));
            case 2 -> "compute: {where: left %% %d != 0}".formatted(2 + random.nextInt(3));
            case 3 ->
                "window: {every: %dm, wait: %s, fields: {x: [min, max, mean, count]}}"
                        .formatted(20 * (1 + random.nextInt(3)), waitAwayFromNow(now));
            default -> "alarm: {when: x > %d, for: 30m, by: line}".formatted(random.nextInt(50));
        };
        List<String> next = new ArrayList<>();
        // An alarm's outputs are too rare to feed a window.
        for (int i = 0; depth > 1 && kind != 1 && i < 1 + random.nextInt(2); i++) {
            next.add("{name: " + addRandomRule(name + "-" + i, depth - 1, behindWindow || kind == 3, now, random, file)
                    + "}");
        }
        String key = kind == 0 && depth == 2 && behindWindow ? "high: [], default" : "default";
        file.append("  %s: {readyMade: {%s}, nextService: {%s: %s}}\n".formatted(name, settings, key, next));
        return name;
    }

    /** Returns a {@code wait} with which each window closes about ten minutes before or after the current time. */
    private static String waitAwayFromNow(Instant now) {
        return now.getEpochSecond() / 60 % STEP.toMinutes() + 10 + "m";
    }

    private void apply(String file) {
        device.apply(file);
        inEffect.replace(0, inEffect.length(), file);
        await().atMost(Progress.LIMIT)
                .until(() -> device.get("/api/topology").path("inPlace").asBoolean());
    }

    private void send(String source, Instant last, IntFunction<Kanban> kanban) throws Exception {
        try (Connection connection = device.host().connect();
                Channel channel = connection.createChannel()) {
            channel.confirmSelect();
            for (int step = 0; step < STEPS; step++) {
                Instant time = last.minus(STEP.multipliedBy(STEPS - 1 - step));
                Trail trail =
                        Trail.first(KanbanId.newFlowId(Clock.fixed(time, ZoneOffset.UTC)), source, 1, Micros.of(time));
                channel.basicPublish(
                        Names.afterExchange(source),
                        Names.afterKey(Kanban.DEFAULT_KEY, 1),
                        TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                        KanbanCodec.toJson(kanban.apply(step)));
            }
            channel.waitForConfirmsOrDie(Progress.LIMIT.toMillis());
        }
    }

    /**
     * Repeats a dry run of the current file until it matches the log. The live rules need some time to produce their
     * outputs.
     */
    private Aionctl.Result awaitIdenticalDryRun(String... options) {
        Instant sent = Instant.now();
        await().atMost(Progress.LIMIT)
                .until(() -> Instant.parse(device.get("/api/kanban/lag")
                                .path("storedUntil")
                                .asString())
                        .isAfter(sent.plusSeconds(2)));
        return await().atMost(Progress.LIMIT)
                .until(() -> dryRun(inEffect.toString(), options), result -> result.exit() == 0);
    }

    private Aionctl.Result dryRun(String file, String... options) throws IOException {
        Path changed = Files.writeString(folder.resolve("new.yml"), file);
        List<String> arguments = new ArrayList<>(List.of("try", "-f", changed.toString(), "--since", "24h"));
        arguments.addAll(List.of(options));
        return aionctl.run(arguments.toArray(String[]::new));
    }

    /** Returns the logged kanban of a service, newest first and without receipts. */
    private List<JsonNode> logged(String service) {
        return device.get("/api/kanban?limit=1000&service=" + service)
                .path("kanban")
                .valueStream()
                .filter(kanban -> !kanban.path("key").asString().isEmpty())
                .toList();
    }
}
