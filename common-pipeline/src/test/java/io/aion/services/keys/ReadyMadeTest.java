package io.aion.services.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.aion.catalog.ReadyMadeCatalog;
import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.ParsedServices;
import io.aion.services.change.Change;
import io.aion.services.change.ServicesDiff;
import io.aion.services.parser.ServicesParser;
import io.aion.services.schema.ServicesSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the key {@code readyMade} of services.yml, which selects a built-in microservice, and the JSON schemas that
 * define the settings of each. A kanban is a message, and a tag list is a CSV file of PLC variables.
 */
class ReadyMadeTest {

    private static final Path FOLDER = Path.of("..", "microservices");
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

    @Test
    void theCatalogNamesEachFolder() throws IOException {
        try (Stream<Path> folders = Files.list(FOLDER)) {
            assertThat(folders.filter(folder -> Files.exists(folder.resolve("settings.json")))
                            .map(folder -> folder.getFileName().toString())
                            .sorted())
                    .containsExactlyElementsOf(ReadyMadeCatalog.programNames());
        }
    }

    @Test
    void eachExamplePassesTheParserItsOwnSchemaAndTheEditorSchema() throws IOException {
        assertThat(ReadyMadeCatalog.names()).contains("folder", "mail", "mqtt", "sql", "webhook");
        Schema editors = SCHEMAS.getSchema(ServicesSchema.json());
        for (String name : ReadyMadeCatalog.names()) {
            String file = file(ReadyMadeKeys.example(name));
            assertThat(parse(file).faults()).isEmpty();
            assertThat(editors.validate(file, InputFormat.YAML)).isEmpty();
            Schema own = SCHEMAS.getSchema(ReadyMadeCatalog.class.getResourceAsStream(name + "/settings.json"));
            assertThat(own.validate(service(file).readyMade().orElseThrow().toJson(Map.of()), InputFormat.JSON))
                    // A secret is filled in at the start, and only then has to match its pattern.
                    .filteredOn(error -> !error.getInstanceNode().toString().contains("${secret:"))
                    .isEmpty();
        }
        // The editor schema does reject a misspelled key.
        assertThat(editors.validate(file("folder: {path: a, setle: 5}"), InputFormat.YAML))
                .isNotEmpty();
    }

    @Test
    void durationAcceptsAUnitAndReachesTheProgramAsANumber() throws IOException {
        String file = file("s7: {host: plc, every: 1.5s, maxAge: 2m, read: {a: MW0}, write: {a: MW0}}");
        // The program takes 'every' in milliseconds, and 'maxAge' in seconds.
        assertThat(service(file).readyMade().orElseThrow().toJson(Map.of()))
                .contains("\"every\":1500,", "\"maxAge\":120,");
        assertThat(SCHEMAS.getSchema(ServicesSchema.json()).validate(file, InputFormat.YAML))
                .isEmpty();
    }

    @Test
    void readMayNameATagListButNoOtherKindOfFile() throws IOException {
        // The parser does not open the list, so it accepts any of its tags on a dashboard (a page with "show").
        String file =
                file("modbus: {host: plc, read: Meter.CSV}") + "pages: {hall: {port: 8100, show: [{value: a.power}]}}";
        assertThat(faults(file)).isEmpty();
        assertThat(service(file).readyMade().orElseThrow().settings().get("read"))
                .isEqualTo("Meter.CSV");
        assertThat(SCHEMAS.getSchema(ServicesSchema.json()).validate(file, InputFormat.YAML))
                .isEmpty();
        assertThat(faults(file("modbus: {host: plc, read: meter.xlsx}")))
                .containsExactly(
                        "4 'read' is a single value, but must be a mapping of names to values, or the path of a CSV file; as in: {temperature: \"40003 REAL\"}");
    }

    @Test
    void listOfMachinesCanReplaceTheHost() throws IOException {
        String listed = file("s7: {machines: {a: {host: 10.0.0.1, slot: 2}, b: {host: plc-2}}, read: {n: MW0}}");
        assertThat(faults(listed)).isEmpty();
        assertThat(SCHEMAS.getSchema(ServicesSchema.json()).validate(listed, InputFormat.YAML))
                .isEmpty();
        // NamedFiles lists the files that the settings refer to.
        Microservice service = service(file("modbus: {machines: hall/plcs.csv, port: 503, read: tags.csv}"));
        assertThat(NamedFiles.of(service)).containsExactly("tags.csv", "hall/plcs.csv");
        String units =
                "modbus: {host: a, read: a.csv, units: [{unit: 1}, {unit: 2, read: b.csv}, {unit: 3, read: {n: 40001 INT}}]}";
        assertThat(NamedFiles.of(service(file(units)))).containsExactly("a.csv", "b.csv");
        // Invalid settings, each with a part of its error.
        Map.of(
                        "s7: {host: a, machines: a.csv, read: a.csv}", "exclude each other",
                        "modbus: {units: [{unit: 1}], machines: a.csv, read: a.csv}", "exclude each other",
                        "model: {file: a.onnx, folder: a}", "'folder' and 'file' of model exclude each other",
                        "logix: {machines: {}, read: a.csv}", "has no entries",
                        "logix: {machines: {a: {host: 10.0.0.010}}, read: a.csv}", "leading zeros",
                        "opcua: {machines: a.csv}", "needs 'read' or 'write'",
                        "opcua: {read: a.csv}", "needs 'url' or 'machines'")
                .forEach((settings, words) -> assertThat(faults(file(settings)))
                        .singleElement()
                        .asString()
                        .contains(words));
    }

    @Test
    void readyMadeRunsAtStartupByDefault() {
        Microservice service = service(file("folder: {path: a}"));
        assertThat(service.startup() && service.always()).isTrue();
        assertThat(service(file("folder: {path: a}") + "    startup: no\n").startup())
                .isFalse();
    }

    @Test
    void allErrorsAreReportedWithLineAndHint() {
        assertThat(faults("""
                microservices:
                  a:
                    readyMade:
                      mqtt:
                        url: mqtt://broker
                        pasword: x
                        qos: 2
                        certificate: ${secret:}
                  b:
                    readyMade:
                      sqll: {}
                  c:
                    readyMade:
                      webhook:
                        url: http://a
                        listen: 80
                      folder:
                  d:
                    readyMade:
                  e:
                    multiple: yes
                    readyMade:
                      mail: {host: a, from: a@b, to: []}
                  f:
                    readyMade:
                      mqtt: {url: 'tcp://broker', publish: a}
                """))
                .containsExactly(
                        "4 mqtt needs 'publish' or 'subscribe'; as in: mqtt: {url: mqtt://localhost, publish: plant/readings}",
                        "6 unknown key 'pasword' in mqtt; did you mean password?",
                        "7 'qos: 2' is not a whole number from 0 to 1; ",
                        "8 'certificate' of mqtt needs 'privateKey'; add the missing setting, or remove 'certificate'",
                        "8 'certificate' has a '${secret...' without a valid name; as in: ${secret:mysql-password}",
                        "11 unknown key 'sqll' in 'readyMade'; did you mean sql?",
                        "16 'url' and 'listen' of webhook exclude each other; remove one",
                        "17 'folder' has no settings; as in: folder: {path: inbox}",
                        "19 'readyMade' does not name a built-in microservice; choose one of "
                                + String.join(", ", ReadyMadeCatalog.names()),
                        "21 a built-in microservice can't use 'multiple': its copies would share one session and process kanban out of order; use 'scale' instead",
                        "23 'to' has too few entries; as in: [shift@example.com]",
                        "26 'url: tcp://broker' is not an mqtt, mqtts, ws or wss URL without credentials; as in: mqtts://broker.example.com:8883");
    }

    @Test
    void aWebhookForOtherMachinesNeedsATokenOrASignature() {
        assertThat(faults(file("webhook: {listen: 80, address: 0.0.0.0}")))
                .singleElement()
                .asString()
                .contains("needs 'token' or 'signature'");
        assertThat(faults(file("webhook: {listen: 80, address: 0.0.0.0, signature: {secret: a}}")))
                .isEmpty();
    }

    @Test
    void aKanbanCannotChooseTheHostOfAWebhook() {
        assertThat(faults(file("webhook: {url: 'http://{host}/a'}"))).hasSize(1);
        assertThat(faults(file("webhook: {url: 'http://a{rest}'}"))).hasSize(1);
        assertThat(faults(file("webhook: {url: 'http://a/{path}'}"))).isEmpty();
    }

    @Test
    void secretReferenceMayReplaceAUrlAndPasswordsAreNeverShown() {
        assertThat(faults(file("webhook: {url: '${secret:hook}'}"))).isEmpty();
        assertThat(faults(file("sql: {url: 'postgresql://me:sesame@db/a', table: t}")))
                .singleElement()
                .asString()
                .contains("without credentials")
                .doesNotContain("sesame");
        String before = file("sql: {url: 'mariadb://db/a', table: t, password: sesame}");
        List<Change> changes = ServicesDiff.between(
                parse(before).file().orElseThrow(),
                parse(before.replace("sesame", "simsim").replace("t,", "u,"))
                        .file()
                        .orElseThrow());
        assertThat(changes.toString())
                .contains("readyMade.sql.table", "readyMade.sql.password")
                .doesNotContain("sesame", "simsim");
    }

    @Test
    void aPlaceholderInASettingThatTakesNoneIsAWarning() {
        Map.of(
                        "sql: {url: 'sqlite:a.db', table: 'press_{n}'}", "'table' of sql",
                        "odata: {url: 'http://h', read: A, headers: {X-Press: '{press?}'}}", "so {press?} is",
                        "folder: {path: '/in/{機械}'}", "'path' of folder",
                        "mqtt: {url: 'mqtt://h', subscribe: ['in/{line}/to-{$device}']}", "so {$device} is")
                .forEach((settings, words) -> {
                    assertThat(faults(file(settings)))
                            .singleElement()
                            .asString()
                            .contains(words);
                    assertThat(parse(file(settings)).file()).isPresent();
                });
        // These braces are not placeholders: a secret reference, JSON and a GUID.
        String braces = "{A: '${secret:a}', B: '{\"on\": 1}', C: '{FB1F6A52-7C1E-4D0A-9F6E-3A5B8C9D0E1F}'}";
        assertThat(faults(file("odata: {url: 'http://h', read: A, headers: " + braces + "}")))
                .isEmpty();
    }

    /** Without that route, clients would show an unreachable PLC's last values as current. */
    @Test
    void plcThatFeedsSparkplugOnAnotherNodeWithoutAnOfflineRouteGetsAWarning() {
        String file = file("s7: {host: plc, read: {n: MW0}}") + """
                    nextService: {default: [{name: scada}]%s}
                  scada:
                    targetNode: office
                    readyMade:
                      sparkplug: {url: 'mqtt://h', group: g, node: line, metrics: [{name: count, type: Int32}]}
                """;
        assertThat(faults(file.formatted("").replace("    targetNode: office\n", "")))
                .isEmpty();
        assertThat(faults(file.formatted(""))).anyMatch(fault -> fault.contains("offline: [{name: scada}]"));
        assertThat(faults(file.formatted(", offline: [{name: scada}]"))).noneMatch(fault -> fault.contains("offline"));
    }

    @Test
    void settingsThatWouldFailEveryStartAreRejected() {
        // The FX5 series numbers its inputs and outputs in octal, so X18 and Y1A are invalid.
        String plc = "mitsubishi: {host: h, port: 1, series: %s, read: {a: X18, b: X17 BOOL}, write: {c: Y1A}}";
        assertThat(faults(file(plc.formatted("FX5")))).hasSize(2).allMatch(fault -> fault.contains("are octal"));
        assertThat(faults(file(plc.formatted("Q")))).isEmpty();
        // "block" applies only to a tag list.
        assertThat(faults(file("s7: {host: h, block: 1, read: {a: MW0}}")))
                .singleElement()
                .asString()
                .contains("the file name of a tag list");
    }

    @Test
    void patternIsValidatedByPythonsSyntax() {
        String lines = "lines: {serial: /dev/a, pattern: '%s', numbers: [net_g]}";
        // Three syntax errors, a class that Python lacks, and a pattern without the group that "numbers" names.
        assertThat(List.of("(?<net_g>.", "(?<net_g>[0-9)", "*(?<net_g>.)", "(?<net_g>\\p{L})", "(?<net>.)"))
                .allSatisfy(broken ->
                        assertThat(parse(file(lines.formatted(broken))).file()).isEmpty());
        // Unusual patterns that are valid.
        assertThat(List.of("{(?P<net_g>[][(]{,3})}(?P=net_g)", "\\0\\((?<net_g>\\d{2})(?<!x)(?<重さ>.)$"))
                .allSatisfy(valid ->
                        assertThat(faults(file(lines.formatted(valid)))).isEmpty());
    }

    @Test
    void picturesAndModelOfInspectAreListedAsReferencedFiles() {
        assertThat(NamedFiles.of(service(file("inspect: {pictures: good, model: models/dino}"))))
                .containsExactly("good", "models/dino");
    }

    /** Returns a services.yml with one built-in microservice, "a", whose settings start in line 4. */
    private static String file(String readyMade) {
        return "microservices:\n  a:\n    readyMade:\n      " + readyMade + "\n";
    }

    private static ParsedServices parse(String file) {
        return ServicesParser.parse(file.getBytes(StandardCharsets.UTF_8), "services.yml");
    }

    private static Microservice service(String file) {
        return parse(file).file().orElseThrow().microservice("a").orElseThrow();
    }

    /** Returns "line message; hint" for each error and warning. */
    private static List<String> faults(String file) {
        return parse(file).faults().stream()
                .map(fault -> fault.line() + " " + fault.message() + "; " + fault.hint())
                .toList();
    }
}
