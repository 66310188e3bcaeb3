package io.aion.ctl.trial.cases;

import io.aion.cache.Attachment;
import io.aion.cache.BadReference;
import io.aion.cache.Payload;
import io.aion.cache.PayloadReference;
import io.aion.cache.Place;
import io.aion.ctl.trial.cases.TestCase.KanbanSpec;
import io.aion.ctl.trial.cases.TestCase.Step;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.yaml.InvalidYamlException;
import io.aion.services.yaml.MappingEntries.Entry;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Parses {@code services.test.yml}, and reports all its errors at once.
 *
 * <p>The file maps names to tests of a pipeline. In a test, {@code given} lists the steps that produce input, and
 * {@code answers} replaces microservices with fixed outputs. {@code expect} lists the kanban that each microservice
 * must receive, and {@code dead} those that it must dead-letter.
 */
public final class TestFile {

    /**
     * The default start of the simulated time. It is midnight in UTC, so that a microservice that groups kanban into
     * time windows begins with a complete window.
     */
    private static final Instant DEFAULT_START = Instant.parse("2026-01-01T00:00:00Z");

    private static final long MAX_KANBAN_PER_STEP = 100_000_000;

    private static final List<String> STEP_KEYS = List.of(
            "from", "to", "number", "key", "metadata", "files", "payloads", "every", "for", "wait", "recording");

    private final Wiring wiring;
    private final Path folder;
    private final TestNodeReader reader;

    private TestFile(Wiring wiring, Path folder, Faults faults) {
        this.wiring = wiring;
        this.folder = folder;
        reader = new TestNodeReader(faults);
    }

    /** Returns the path of the {@code services.test.yml} that belongs to a {@code services.yml}. */
    public static Path pathFor(Path servicesFile) {
        return servicesFile.resolveSibling(
                servicesFile.getFileName().toString().replaceFirst("(?i)(\\.ya?ml)?$", ".test.yml"));
    }

    /**
     * Parses the tests. The result is usable only if no error was added to {@code faults}.
     *
     * @param folder the folder against which relative paths are resolved
     */
    public static List<TestCase> read(byte[] content, Path folder, Wiring wiring, Faults faults) {
        TestFile parser = new TestFile(wiring, folder, faults);
        try {
            Node root =
                    YamlReader.read(content).map(document -> document.root()).orElse(null);
            List<TestCase> tests = parser.reader.entries(root, "the file").stream()
                    .map(parser::parseTest)
                    .toList();
            if (tests.isEmpty() && faults.errorCount() == 0) {
                faults.error(FilePosition.START, "the file has no test", "see docs/guides/testing.md");
            }
            return tests;
        } catch (InvalidYamlException e) {
            faults.error(e.position(), String.valueOf(e.getMessage()), e.hint());
            return List.of();
        }
    }

    private TestCase parseTest(Entry entry) {
        int errorsBefore = reader.faults().errorCount();
        Map<String, Node> fields =
                reader.fields(entry.value(), "a test", List.of("start", "given", "answers", "expect", "dead"));
        List<Step> given = reader.items(fields.get("given"), "'given'").stream()
                .map(this::parseStep)
                .toList();
        Map<String, KanbanSpec> answers = new LinkedHashMap<>();
        for (Entry answer : reader.entries(fields.get("answers"), "'answers'")) {
            requireKnown(answer.key(), answer.position(), wiring.services().keySet());
            if (wiring.isRule(answer.key())) {
                reader.faults()
                        .error(
                                answer.position(),
                                "'" + answer.key() + "' is a rule, which computes its own outputs",
                                "to simulate its outputs, use a test step with 'from'");
            }
            answers.put(
                    answer.key(), parseKanban(reader.fields(answer.value(), "an answer", List.of("key", "metadata"))));
        }
        Map<String, List<KanbanSpec>> expect = parseExpectations(fields.get("expect"), "'expect'");
        Map<String, List<KanbanSpec>> dead = parseExpectations(fields.get("dead"), "'dead'");
        // Report this only if the test has no other error, such as a misspelt key, that could be the cause.
        if (expect.isEmpty() && dead.isEmpty() && reader.faults().errorCount() == errorsBefore) {
            reader.faults().error(entry.position(), "the test has no expectations", "as in: expect: {foreman: []}");
        }
        return new TestCase(
                entry.key(),
                entry.position().line(),
                parseStartTime(fields.get("start")),
                given,
                answers,
                expect,
                dead);
    }

    private Step parseStep(Node node) {
        int errorsBefore = reader.faults().errorCount();
        Map<String, Node> fields = reader.fields(node, "a step", STEP_KEYS);
        if (fields.keySet().equals(Set.of("wait"))) {
            return new TestCase.Wait(reader.duration(fields.get("wait")));
        }
        if (fields.size() == 1 && fields.get("recording") instanceof Node recording) {
            return new TestCase.Play(parseFilePath(recording));
        }
        // Any other step sends kanban. It needs either "from" or "to", and neither "wait" nor "recording".
        boolean isValidSend = fields.containsKey("from") != fields.containsKey("to")
                && !fields.containsKey("wait")
                && !fields.containsKey("recording");
        if (!isValidSend && reader.faults().errorCount() == errorsBefore) {
            reader.reportError(
                    node,
                    "a step needs exactly one of the keys from, to, wait and recording",
                    "as in: {from: press, metadata: {raw: 1}}");
        }
        if (fields.containsKey("every") != fields.containsKey("for")) {
            reader.reportError(node, "'every' and 'for' belong together", "as in: every: 100ms, for: 2s");
        }
        Duration interval = reader.duration(fields.get("every"));
        Duration duration = reader.duration(fields.get("for"));
        if (!interval.isZero() && duration.dividedBy(interval) > MAX_KANBAN_PER_STEP) {
            reader.reportError(
                    node, "the step generates more than " + MAX_KANBAN_PER_STEP + " kanban", "make 'every' longer");
        }
        KanbanSpec spec = parseKanban(fields);
        Map<PayloadReference, Path> payloads = new LinkedHashMap<>();
        for (Entry payload : reader.entries(fields.get("payloads"), "'payloads'")) {
            spec = withPayload(spec, payload, payloads);
        }
        return new TestCase.Send(
                spec.from(),
                parseServiceName(fields.get("to")),
                parseInstanceNumber(fields.get("number"), spec.from()),
                spec,
                interval,
                duration,
                payloads);
    }

    /** Returns a copy whose metadata refers to the payload, and adds the payload's file to {@code files}. */
    private KanbanSpec withPayload(KanbanSpec spec, Entry payload, Map<PayloadReference, Path> files) {
        Path file = parseFilePath(payload.value());
        Clock clock = Clock.systemUTC();
        try {
            // With the maximum of readers, no program deletes the payload, so repeated kanban can share it.
            PayloadReference reference = new PayloadReference(
                    Place.FILE,
                    "test_1",
                    KanbanId.newFlowId(clock),
                    file.toFile().length(),
                    Payload.MAX_READERS);
            files.put(reference, file);
            Kanban kanban = Attachment.of(Kanban.of(spec.metadata()), Map.of(payload.key(), reference), "", 0, clock)
                    .kanban();
            return new KanbanSpec(spec.from(), spec.key(), kanban.metadata(), spec.files());
        } catch (BadKanban | BadReference e) {
            reader.faults().error(payload.position(), "can't attach " + file + ": " + e.getMessage(), "");
            return spec;
        }
    }

    private Map<String, List<KanbanSpec>> parseExpectations(@Nullable Node node, String label) {
        Map<String, List<KanbanSpec>> expectations = new LinkedHashMap<>();
        for (Entry entry : reader.entries(node, label)) {
            requireKnown(entry.key(), entry.position(), wiring.receiverNames());
            List<KanbanSpec> expectedKanban = new ArrayList<>();
            for (Node item : reader.items(entry.value(), "what '" + entry.key() + "' gets")) {
                expectedKanban.add(
                        parseKanban(reader.fields(item, "an expected kanban", List.of("from", "key", "metadata"))));
            }
            expectations.put(entry.key(), expectedKanban);
        }
        return expectations;
    }

    private KanbanSpec parseKanban(Map<String, Node> fields) {
        return new KanbanSpec(
                parseServiceName(fields.get("from")),
                reader.text(fields.get("key")),
                reader.metadata(fields.get("metadata")),
                reader.items(fields.get("files"), "'files'").stream()
                        .map(name -> parseFilePath(name).toString())
                        .toList());
    }

    private String parseServiceName(@Nullable Node node) {
        String name = reader.text(node);
        if (node != null) {
            requireKnown(name, NodeInfo.positionOf(node), wiring.services().keySet());
        }
        return name;
    }

    private void requireKnown(String name, FilePosition position, Set<String> knownNames) {
        if (!knownNames.contains(name)) {
            String hint = wiring.services().values().stream()
                    .filter(service -> service.renamedFrom().equals(name))
                    .map(service -> "it is now called " + service.name())
                    .findFirst()
                    .orElse(TestNodeReader.suggestion(name, knownNames));
            reader.faults().error(position, "services.yml has no microservice '" + name + "'", hint);
        }
    }

    /** Parses the sender's instance number, which defaults to 1. */
    private int parseInstanceNumber(@Nullable Node node, String sender) {
        if (node == null) {
            return 1;
        }
        int scale = wiring.file().microservice(sender).map(Microservice::scale).orElse(1);
        String text = reader.text(node);
        if (text.matches("[1-9][0-9]{0,2}") && Integer.parseInt(text) <= scale) {
            return Integer.parseInt(text);
        }
        reader.reportError(
                node, "'number: " + text + "' is not a valid instance number of the sender", "its scale is " + scale);
        return 1;
    }

    private Instant parseStartTime(@Nullable Node node) {
        if (node == null) {
            return DEFAULT_START;
        }
        try {
            return OffsetDateTime.parse(reader.text(node)).toInstant();
        } catch (DateTimeParseException e) {
            reader.reportError(
                    node,
                    "'" + reader.text(node) + "' is not a timestamp with a UTC offset",
                    "as in: 2026-03-01T05:59:00+09:00");
            return DEFAULT_START;
        }
    }

    private Path parseFilePath(Node node) {
        Path file = folder.resolve(reader.text(node).replace("\0", ""))
                .toAbsolutePath()
                .normalize();
        if (!Files.isRegularFile(file)) {
            reader.reportError(node, "there is no file " + file, "a path is relative to the folder of the test file");
        }
        return file;
    }
}
