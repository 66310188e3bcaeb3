package io.aion.services.split;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Device;
import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.Microservice.Next;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.services.split.Worker.MasterAddress;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how a master device splits its services.yml into one part for each worker, a device that it manages.
 * {@code targetNode} selects the workers of a microservice, and {@code ${value:name}} stands for each worker's own
 * value. A kanban is a message.
 */
class ServicesSplitterTest {

    private static final List<Worker> PLANT = List.of(worker("press-1"), worker("press-2"), worker("Pack_1"));

    private static final String FILE = """
            deviceName: office
            devices:
              press-1: {password: ssh-only, values: {plc: 10.0.4.1, copies: 2}}
              press-2: {values: {plc: 10.0.4.2, copies: 1}}
            microservices:
              orders:
                nextService:
                  default: [{name: press}]
                  second: [{name: press, device: press-2}]
              press:
                targetNode: press-*
                env: {PLC: "tcp://${value:plc}:502", PASSWORD: "${secret:plc}"}
                nextService: {default: [{name: check, pattern: "0"}]}
              check:
                targetNode: press-*
                scale: ${value:copies}
                nextService: {default: [{name: recorder}]}
              recorder: {}
            """;

    @Test
    void aWorkerGetsTheTimeZone() {
        assertThat(part(split("timeZone: Asia/Tokyo\n" + FILE, PLANT), "press-1")
                        .file()
                        .timeZone())
                .contains(ZoneId.of("Asia/Tokyo"));
    }

    @Test
    void eachDeviceGetsItsMicroservicesWithItsValues() {
        SplitFile split = split(FILE, PLANT);

        assertThat(split.faults()).isEmpty();
        assertThat(split.masterFile().orElseThrow().microservices()).containsOnlyKeys("orders", "recorder");
        assertThat(part(split, "press-1").text()).isEqualTo("""
                # This file comes from the master: hq
                # Change services.yml there. The master replaces what is changed here.
                deviceName: press-1
                devices:
                  hq:
                    addr: 10.0.0.1
                    aionPort: 11012
                    allow:
                    - press
                microservices:
                  press:
                    env:
                      PLC: tcp://10.0.4.1:502
                      PASSWORD: "${secret:plc}"
                    nextService:
                      default:
                      - name: check
                        pattern: "0"
                  check:
                    scale: 2
                    nextService:
                      default:
                      - name: recorder
                        device: hq
                """);
        assertThat(part(split, "Pack_1").file().microservices()).isEmpty();
    }

    @Test
    void routeGoesToEveryWorkerThatRunsTheTargetUnlessItNamesOne() {
        ServicesFile own = split(FILE, PLANT).masterFile().orElseThrow();

        var next = own.microservice("orders").orElseThrow().nextService();
        assertThat(next.get("default")).extracting(Next::device).containsExactly("press-1", "press-2");
        assertThat(next.get("second")).extracting(Next::device).containsExactly("press-2");
        // "allow" lists the microservices that another device may send to.
        assertThat(own.devices().values()).extracting(Device::allow).containsOnly(List.of("recorder"));
    }

    @Test
    void aChangeForOneWorkerLeavesTheOtherPartsAsTheyWere() {
        SplitFile before = split(FILE, PLANT);
        SplitFile after = split("# a comment\n" + FILE.replace("10.0.4.2", "10.0.4.9"), PLANT);

        assertThat(part(after, "press-2").text())
                .isNotEqualTo(part(before, "press-2").text());
        assertThat(part(after, "press-1").text())
                .isEqualTo(part(before, "press-1").text());
        assertThat(after.masterText()).isEqualTo(before.masterText());
    }

    @Test
    void workersPartKeepsTheMeaningOfTheOriginalYaml() {
        String service = """
                x-env: &env {A: yes, 'B': 010, C: '', D: , E: "a\\tb\\n", F: "# no", G: 1e3, H: 日本語 😀, on: ~, I: '- x'}
                microservices:
                  '1':
                    %s
                    command: [sh, -c, "echo '*' \\"$(A)\\"", 2026-01-01, "null"]
                    env:
                      <<: *env
                      J: |
                        two
                         lines
                    nextService: {"<<": [], no: }
                  other: {%s, env: *env}
                """;
        String written = service.formatted("targetNode: press-1", "targetNode: press-1");

        String part = part(split(written, PLANT), "press-1").text();

        // The part has no targetNode. "tag: latest" is a default, and only fills the gap.
        assertThat(valid(part).microservices())
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*line")
                .isEqualTo(valid(service.formatted("", "tag: latest")).microservices());
    }

    @Test
    void missingValueOrSecretFailsOnlyThatWorkersPart() {
        // A worker without the secret "plc". The file has no values for it either.
        Worker bare = new Worker("press-3", "a2V5", new MasterAddress("hq", "10.0.0.1", 11_012), Set.of(), false);

        SplitFile split =
                split(FILE.replace("copies: 1", "copies: many"), List.of(worker("press-1"), worker("press-2"), bare));

        assertThat(errors(split))
                .containsExactly(
                        // The error is reported where the value is defined, for press-2.
                        "4: 'scale: many' is not a whole number",
                        "12: 'press-3' has no value 'plc'",
                        "12: 'press-3' has no secret 'plc'",
                        "16: 'press-3' has no value 'copies'");
        assertThat(part(split, "press-1").errors()).isEmpty();
        assertThat(part(split, "press-3").text()).isEmpty();
    }

    @Test
    void errorThatAffectsSeveralDevicesIsReportedOnce() {
        SplitFile split = split("""
                microservices:
                  a: {targetNode: press-*, nextService: {default: [{name: b}]}}
                  b: {nextService: {default: [{name: a}]}}
                  c: {targetNode: press-*, nextService: {default: [{name: bb}, {name: b, device: press-1}]}}
                  d: {targetNode: press-1, nextService: {default: [{name: e}, {name: f}]}}
                  e: {targetNode: Pack_1}
                  f: {targetNode: oven-*}
                  g: {targetNode: Pack_2}
                """, PLANT);

        assertThat(split.masterFile()).isEmpty();
        assertThat(errors(split))
                .satisfiesExactly(
                        error -> assertThat(error).startsWith("2: a loop without a way out: a -> b -> a"),
                        error -> assertThat(error)
                                .startsWith("4: 'bb' is the next service of 'c' but is not defined in 'microservices'"),
                        error -> assertThat(error).isEqualTo("4: 'b' does not run on 'press-1'"),
                        // Neither worker has an address in "devices".
                        error -> assertThat(error).startsWith("5: kanban go from 'press-1' to 'Pack_1', but neither"),
                        error -> assertThat(error).startsWith("5: no worker runs 'f' yet"),
                        error -> assertThat(error).startsWith("8: 'Pack_2' is not a worker"));
    }

    @Test
    void twoWorkersThatExchangeKanbanLearnEachOthersKeyAndNoPassword() {
        SplitFile split = split("""
                devices: {Pack_1: {addr: 10.0.5.1, username: pi, password: ssh-only}}
                microservices:
                  press: {targetNode: press-1, nextService: {default: [{name: pack}]}}
                  pack: {targetNode: Pack_1}
                """, PLANT);

        // Name, address, SSH port, user, password, home, AION's port, rate limit, allowed receivers and public key.
        assertThat(part(split, "press-1").file().devices().get("Pack_1"))
                .isEqualTo(new Device(
                        "Pack_1", "10.0.5.1", 22, "", "", "/var/lib/aion", 11_012, 0, List.of(), "keyPack1"));
        assertThat(part(split, "Pack_1").file().devices().get("press-1"))
                .isEqualTo(new Device(
                        "press-1", "", 22, "", "", "/var/lib/aion", 11_012, 0, List.of("pack"), "keypress1"));
        assertThat(part(split, "press-2").file().devices()).containsOnlyKeys("hq");
    }

    /** Such a targetNode may name a Kubernetes node, so the file is not split. A likely mistake gets a warning. */
    @Test
    void targetThatIsNotAWorkerRemainsANodeName() {
        String file = "microservices:\n  a: {targetNode: pres-1, env: {A: '${value:a}'}}\n";

        assertThat(split(file, List.of()))
                .isEqualTo(new SplitFile(parse(file).file(), Optional.empty(), Map.of(), List.of()));
        assertThat(split(file, PLANT).masterFile()).isEqualTo(parse(file).file());
        assertThat(split(file, PLANT).faults()).extracting(Fault::hint).containsExactly("did you mean press-1?");
        assertThat(split(file.replace("pres-1", "old-1"), List.of()).faults())
                .singleElement()
                .satisfies(
                        fault -> assertThat(fault.hint()).contains("the device is paired", "--manage", "update AION"));
    }

    @Test
    void removedWorkerIsDroppedUnlessNoOtherWorkerRunsItsMicroservice() {
        String file = "microservices:\n  a: {nextService: {default: [{name: b}]}}\n  b: {targetNode: press-*}\n";
        Worker removed = worker("press-2").asRemoved();

        assertThat(split(file, List.of(worker("press-1"), removed)).workerParts())
                .containsOnlyKeys("press-1");
        SplitFile last = split(file, List.of(removed));
        assertThat(last.masterFile().orElseThrow().devices()).containsOnlyKeys("press-2");
        assertThat(last.faults())
                .extracting(Fault::message)
                .containsExactly("the worker 'press-2' was removed, so kanban for it stay queued");
    }

    @Test
    void entriesOfTheWrongTypeProduceErrorsInsteadOfExceptions() {
        for (String wrong : List.of(
                "devices: [a]",
                "devices: {press-1: 3}",
                "devices: {press-1: {values: [a], allow: a}}",
                "  b: 3",
                "  b: {targetNode: [press-1]}",
                "  b: {targetNode: 'press 1'}",
                "  b: {targetNode: press-1, nextService: a}",
                "  b: {targetNode: press-1, nextService: {default: a}}",
                "  b: {targetNode: press-1, nextService: {default: [a, {}]}}",
                "  b: {targetNode: press-1, env: {A: '${value:}'}}",
                "  b: {targetNode: press-1, nextService: {default: [{name: '${value:a}'}]}}")) {
            assertThat(errors(split("microservices:\n  a: {targetNode: press-1}\n" + wrong, PLANT)))
                    .as(wrong)
                    .isNotEmpty()
                    .allMatch(error -> error.startsWith("3: "));
        }
        assertThat(errors(split("[targetNode]", PLANT))).isNotEmpty();
    }

    /**
     * Returns a worker that knows its master as "hq", has the secret "plc", and has a public key such as "keypress1".
     */
    private static Worker worker(String name) {
        String key = "key" + name.replaceAll("[-_]", "");
        return new Worker(name, key, new MasterAddress("hq", "10.0.0.1", 11_012), Set.of("plc"), false);
    }

    /** Splits the file. The device "old-1" is paired with the master, but is not a worker. */
    private static SplitFile split(String text, List<Worker> workers) {
        return ServicesSplitter.split(
                text.getBytes(StandardCharsets.UTF_8), "services.yml", workers, Set.of("old-1"), () -> parse(text));
    }

    private static ParsedServices parse(String text) {
        return ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml");
    }

    private static ServicesFile valid(String text) {
        ParsedServices parsed = parse(text);
        return parsed.file().orElseThrow(() -> new AssertionError(text + parsed.faults()));
    }

    private static DevicePart part(SplitFile split, String worker) {
        return Objects.requireNonNull(split.workerParts().get(worker), split.faults()::toString);
    }

    /** Returns each error as "line: message". */
    private static List<String> errors(SplitFile split) {
        return split.faults().stream()
                .filter(fault -> fault.severity() == Fault.Severity.ERROR)
                .map(fault -> fault.line() + ": " + fault.message())
                .toList();
    }
}
