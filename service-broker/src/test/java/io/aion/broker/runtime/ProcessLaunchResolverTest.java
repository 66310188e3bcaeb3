package io.aion.broker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.Launchable;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how {@code ProcessLaunchResolver} turns a microservice in services.yml into the command, environment and
 * working directory of a local process. {@code launch(yaml, number)} resolves that instance of the file's first
 * microservice.
 */
class ProcessLaunchResolverTest {

    private static final String WITH_SECRET = """
            microservices:
              a:
                command: [run]
                env:
                  DB: ${secret:db}
            """;

    @TempDir
    Path home;

    /** The folder that contains services.yml. */
    @TempDir
    Path services;

    /** The RabbitMQ URL for microservices, which is empty until their user exists. */
    private Optional<String> url = Optional.of("amqp://ms:pw@broker:5672/v");

    @Test
    void setsTheStandardVariablesAndExpandsThemInTheCommand() {
        ProcessLaunch launch = launch("""
                deviceName: cell-7
                debug: yes
                microservices:
                  load.watch:
                    command: [java, -cp, '$(AION_SERVICES_DIR)/app.jar', Main, '$$HOME', '$(NOT_SET)']
                    scale: 2
                """, 2);
        // Some values have several names, because existing clients expect them. RabbitMQ names encode a dot as %2E.
        assertThat(launch.environment())
                .containsEntry("AION_HOME", home.toString())
                .containsEntry("AION_SERVICES_DIR", services.toString())
                .containsEntry("DEVICE_NAME", "cell-7")
                .containsEntry("SERVICE_NAME", "load.watch")
                .containsEntry("MS_NUMBER", "2")
                .containsEntry("MSNUMBER", "2")
                .containsEntry("DEBUG", "true")
                .containsEntry("KANBAN_ADDR", "localhost:11010")
                .containsEntry("AION_AMQP_URL", "amqp://ms:pw@broker:5672/v")
                .containsEntry("RABBITMQ_URL", "amqp://ms:pw@broker:5672/v")
                .containsEntry("AION_QUEUE", "before.load%2Ewatch.002")
                .containsEntry("QUEUE_ORIGIN", "before.load%2Ewatch.002")
                .containsEntry("QUEUE_FROM", "before.load%2Ewatch.002")
                .containsEntry("QUEUE_TO", "to.load%2Ewatch.002")
                .containsEntry("AION_EXCHANGE", "after.load%2Ewatch")
                .containsEntry("OTEL_SERVICE_NAME", "load.watch");
        // As in Kubernetes, $$ is a literal $, and an unknown variable stays unchanged.
        assertThat(launch.command())
                .containsExactly("java", "-cp", services.resolve("app.jar").toString(), "Main", "$HOME", "$(NOT_SET)");
        assertThat(launch.directory()).isEqualTo(home.resolve("Runtime/load.watch"));
        // toString() must not reveal the environment.
        assertThat(launch.toString()).doesNotContain("pw@").doesNotContain("cell-7");
    }

    @Test
    void cycleVariableIsSetOnlyWithACycle() {
        assertThat(launch("microservices: {press: {command: [run], cycle: 2.5ms}}", 1)
                        .environment())
                .containsEntry("AION_CYCLE_MICROS", "2500");
        assertThat(launch("microservices: {press: {command: [run]}}", 1).environment())
                .doesNotContainKey("AION_CYCLE_MICROS");
    }

    @Test
    void inMemoryVariableIsSetOnlyForInMemoryMicroservices() {
        // The value says, by routing key, whether outputs travel in memory. This service has no in-memory receiver.
        assertThat(launch("microservices: {press: {command: [run], inMemory: yes}}", 1)
                        .environment())
                .containsEntry("AION_IN_MEMORY", "{\"default\":false}");
        assertThat(launch("microservices: {press: {command: [run], fast: yes}}", 1)
                        .environment())
                .doesNotContainKey("AION_IN_MEMORY");
    }

    @Test
    void userEnvironmentTakesPrecedenceAndSecretsAreResolved() throws IOException {
        writeSecret("tiger\n".getBytes(StandardCharsets.UTF_8));
        ProcessLaunch launch = launch("""
                microservices:
                  a:
                    command: [run]
                    env:
                      QUEUE_ORIGIN: mine
                      DB_PASSWORD: ${secret:db}
                      WHERE: $(AION_HOME)/Data
                      PORT: 3306
                """, 1);
        assertThat(launch.environment())
                .containsEntry("QUEUE_ORIGIN", "mine")
                .containsEntry("DB_PASSWORD", "tiger")
                .containsEntry("WHERE", home + "/Data")
                .containsEntry("PORT", "3306");
    }

    /** The host name {@code rabbitmq} resolves on Kubernetes, but not for local processes. */
    @Test
    void hostRabbitmqIsReplacedByTheLocalRabbitMq() throws IOException {
        writeSecret("p@ss\n".getBytes(StandardCharsets.UTF_8));
        String file = """
                microservices:
                  a:
                    command: [run]
                    env:
                      RABBITMQ_URL: %s
                      COPY: $(RABBITMQ_URL)
                """;
        ProcessLaunch launch = launch(file.formatted("amqp://user:${secret:db}@rabbitmq:5999/vision?heartbeat=5"), 1);
        assertThat(launch.environment())
                .containsEntry("RABBITMQ_URL", "amqp://user:p@ss@broker:5672/vision?heartbeat=5")
                .containsEntry("COPY", "amqp://user:p@ss@broker:5672/vision?heartbeat=5");
        assertThat(resolvedRabbitUrl(file, "amqp://rabbitmq")).isEqualTo("amqp://broker:5672");
        assertThat(resolvedRabbitUrl(file, "amqp://u:p@RabbitMQ/")).isEqualTo("amqp://u:p@broker:5672/");
        // The host of these URLs is not exactly "rabbitmq", so they stay unchanged.
        for (String other : List.of(
                "amqp://u:p@rabbitmq.example.com/v",
                "amqp://rabbitmq:pw@elsewhere:5672/rabbitmq",
                "amqp://u:p@h/@rabbitmq")) {
            assertThat(resolvedRabbitUrl(file, other)).isEqualTo(other);
        }
        url = Optional.of("amqp://ms:pw@[::1]/v");
        assertThat(resolvedRabbitUrl(file, "amqp://u:p@rabbitmq:5672/x")).isEqualTo("amqp://u:p@[::1]/x");
    }

    @Test
    void replacesTheHostRabbitmqInTheRmqVariables() {
        String file = "microservices: {a: {command: [run], env: {RMQ_ADDRESS: %s, RMQ_PORT: '1'}}}";
        assertThat(launch(file.formatted("rabbitmq"), 1).environment())
                .containsEntry("RMQ_ADDRESS", "broker")
                .containsEntry("RMQ_PORT", "5672");
        assertThat(launch(file.formatted("cloud"), 1).environment())
                .containsEntry("RMQ_ADDRESS", "cloud")
                .containsEntry("RMQ_PORT", "1");
    }

    @Test
    @Tag("more")
    void nodeJsKeepsItsUrlWhileAnOldAmqplibGetsALargerFrameSize() throws IOException {
        // Stubs of the Node.js library amqplib 0.8, which return the frame size that it would request.
        Path lib = Files.createDirectories(home.resolve("amqplib/lib"));
        Files.writeString(
                lib.resolve("connection.js"), "exports.Connection = class { open(fields) { return fields.frameMax } }");
        Files.writeString(
                lib.resolve("connect.js"),
                "module.exports = frameMax => new (require('./connection').Connection)().open({frameMax})");
        // AION adds a script from the home folder to NODE_OPTIONS, so that path must be quoted correctly.
        home = home.resolve("a \"home\"");
        String file =
                "microservices: {a: {command: [run], env: {RABBITMQ_URL: 'amqp://h', NODE_OPTIONS: --title=own}}}";
        String program =
                "[process.title, process.env.RABBITMQ_URL, ...[4096, 8192].map(require('./connect'))].join(' ')";
        var node = new ProcessBuilder("node", "-p", program)
                .directory(lib.toFile())
                .redirectErrorStream(true);
        node.environment().putAll(launch(file, 1).environment());
        // The user's option and URL are unchanged. The frame size 4096 is raised to 131072, and 8192 is kept.
        assertThat(node.start().getInputStream()).hasContent("own amqp://h 131072 8192");
    }

    private String resolvedRabbitUrl(String file, String url) {
        return String.valueOf(launch(file.formatted(url), 1).environment().get("RABBITMQ_URL"));
    }

    @Test
    void secretIsNotExpandedAndIsMaskedUnderAnyVariableName() throws IOException {
        writeSecret("ti$$ger$(AION_HOME)\n".getBytes(StandardCharsets.UTF_8));
        ProcessLaunch launch = launch(WITH_SECRET, 1);
        assertThat(launch.environment()).containsEntry("DB", "ti$$ger$(AION_HOME)");
        assertThat(launch.secrets()).contains("ti$$ger$(AION_HOME)");
    }

    /** Java's own exception for such a value would print the secret. */
    @Test
    void binarySecretIsReportedAndNothingIsStarted() throws IOException {
        for (byte[] binary : List.of(new byte[] {'a', 0, 'b'}, new byte[] {(byte) 0xff, (byte) 0xd8})) {
            writeSecret(binary);
            ResolvedLaunch resolved = resolve(WITH_SECRET, 1);
            assertThat(resolved.launchable())
                    .isInstanceOfSatisfying(
                            Launchable.Invalid.class,
                            invalid -> assertThat(invalid.reason())
                                    .contains("is not text")
                                    .contains("Base64"));
        }
    }

    @Test
    void passwordInAUrlIsMaskedWhateverCharactersItHas() {
        for (String password : List.of("tiger/lion", "tiger?lion", "tiger#lion", "tiger@lion", "123/tiger")) {
            String file = "microservices:\n  a:\n    command: [run]\n    env: {CAMERA: 'rtsp://me:%s@10.0.0.2/live'}\n";
            assertThat(launch(file.formatted(password), 1).secrets()).contains(password);
        }
    }

    @Test
    void oversizedSecretIsNotReportedAsMissing() throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("secrets")).resolve("db"), "x".repeat(70_000));
        assertThat(resolve(WITH_SECRET, 1).launchable())
                .isInstanceOfSatisfying(
                        Launchable.Invalid.class,
                        invalid -> assertThat(invalid.reason()).endsWith("is larger than the limit of 64 KiB"));
    }

    @Test
    void missingSecretIsReportedAndNothingIsStarted() {
        ResolvedLaunch resolved = resolve(WITH_SECRET, 1);
        assertThat(resolved.launch()).isEmpty();
        assertThat(resolved.launchable())
                .isInstanceOfSatisfying(
                        Launchable.Invalid.class,
                        invalid -> assertThat(invalid.reason())
                                .isEqualTo("the secret db does not exist; write it to " + home.resolve("secrets/db")
                                        + " (mode 0600, at most 64 KiB)"));
    }

    @Test
    void relativeProgramIsSearchedInItsFolderAndNextToServicesYml() throws IOException {
        String file = """
                microservices:
                  a:
                    command: [bin/start]
                    position: UI
                    directoryPath: shared/a
                """;
        // The search order is the service's folder, the folder of services.yml, and the parent of the service's folder.
        assertThat(launch(file, 1).command())
                .containsExactly(home.resolve("UI/shared/a/bin/start").toString());
        assertThat(launch(file, 1).notFoundAt())
                .containsExactly(
                        home.resolve("UI/shared/a/bin/start"),
                        services.resolve("bin/start"),
                        home.resolve("UI/shared/bin/start"));
        // Creates the program in reverse search order, so each new one takes precedence.
        Files.createDirectories(home.resolve("UI/shared/bin"));
        Files.createFile(home.resolve("UI/shared/bin/start"));
        assertThat(launch(file, 1).notFoundAt()).isEmpty();
        assertThat(launch(file, 1).command())
                .containsExactly(home.resolve("UI/shared/bin/start").toString());
        Files.createDirectories(services.resolve("bin"));
        Files.createFile(services.resolve("bin/start"));
        assertThat(launch(file, 1).command())
                .containsExactly(services.resolve("bin/start").toString());
        Files.createDirectories(home.resolve("UI/shared/a/bin"));
        Files.createFile(home.resolve("UI/shared/a/bin/start"));
        assertThat(launch(file, 1).command())
                .containsExactly(home.resolve("UI/shared/a/bin/start").toString());
    }

    @Test
    void stopTimeoutReachesTheRuntimeAndTheClientOnlyIfSet() {
        ProcessLaunch launch = launch("microservices: {a: {command: [run], stopTimeout: 2m}}", 1);
        assertThat(launch.stopTimeout()).contains(Duration.ofMinutes(2));
        assertThat(launch.environment()).containsEntry("AION_STOP_SECONDS", "120");
        // A new variable would restart every instance after an upgrade.
        assertThat(launch("microservices: {a: {command: [run]}}", 1).environment())
                .doesNotContainKey("AION_STOP_SECONDS");
    }

    @Test
    void commandDefaultsToTheFileRunIfItExists() throws IOException {
        String file = "microservices:\n  a:\n    startup: yes\n";
        assertThat(resolve(file, 1).launchable()).isInstanceOf(Launchable.NoCommand.class);
        Files.createDirectories(home.resolve("Runtime/a"));
        Files.createFile(home.resolve("Runtime/a/run"));
        assertThat(launch(file, 1).command())
                .containsExactly(home.resolve("Runtime/a/run").toString());
    }

    @Test
    void microserviceForAnotherNodeIsNotStartedHere() {
        String file = "deviceName: here\nmicroservices:\n  a:\n    command: [run]\n    targetNode: %s\n";
        assertThat(resolve(file.formatted("there"), 1).launchable())
                .isEqualTo(new Launchable.Elsewhere("its targetNode is there, but this node is here"));
        assertThat(resolve(file.formatted("here"), 1).launch()).isPresent();
    }

    @Test
    void nothingIsStartedBeforeMicroservicesHaveAUser() {
        url = Optional.empty();
        assertThat(resolve("microservices:\n  a:\n    command: [run]\n", 1).launchable())
                .isInstanceOf(Launchable.NotYet.class);
    }

    @Test
    void fingerprintChangesOnlyWhenTheLaunchChanges() {
        String file = "microservices:\n  a:\n    command: [run, x]\n    env: {A: '1', B: '2'}\n";
        String same = launch(file, 1).fingerprint();
        assertThat(launch(file.replace("{A: '1', B: '2'}", "{B: '2', A: '1'}"), 1)
                        .fingerprint())
                .isEqualTo(same);
        assertThat(launch(file + "    nextService: {default: [{name: b}]}\n  b:\n    command: [run]\n", 1)
                        .fingerprint())
                .as("a changed route needs no restart")
                .isEqualTo(same);
        assertThat(launch(file.replace("x]", "y]"), 1).fingerprint()).isNotEqualTo(same);
        assertThat(launch(file.replace("'2'", "'3'"), 1).fingerprint()).isNotEqualTo(same);
        url = Optional.of("amqp://ms:pw@other/v");
        assertThat(launch(file, 1).fingerprint()).isNotEqualTo(same);
    }

    @Test
    void connectorGetsItsSettingsWithSecretsResolvedAndMasked() throws IOException {
        String file = """
                microservices:
                  a:
                    readyMade:
                      mqtt: {url: 'mqtt://b', subscribe: ['$(DEVICE_NAME)/#'], qos: 0, retain: yes, username: me, password: '${secret:db}'}
                """;
        writeSecret("a\"b\\c\nd".getBytes(StandardCharsets.UTF_8));
        // "readyMade" selects a built-in connector. While their launcher is missing, the error names the setting for
        // it.
        assertThat(resolve(file, 1).launchable().toString()).contains("aion.service-broker.ready-made-dir");

        Path run = Files.createFile(
                Files.createDirectory(services.resolve("microservices")).resolve("run"));
        ProcessLaunch launch = launch(file, 1);
        assertThat(launch.command()).containsExactly(run.toString(), "mqtt");
        assertThat(launch.environment().get("AION_READY_MADE"))
                .isEqualTo("{\"url\":\"mqtt://b\",\"subscribe\":[\"somewhere/#\"],\"qos\":0,\"retain\":true,"
                        + "\"username\":\"me\",\"password\":\"a\\\"b\\\\c\\nd\"}");
        assertThat(launch.secrets()).contains("a\"b\\c\nd");
        // A literal password is masked too.
        assertThat(launch(file.replace("${secret:db}", "written out"), 1).secrets())
                .contains("written out");

        // An explicit command replaces the launcher, and gets the same settings.
        ProcessLaunch own = launch(file + "    command: [mine]\n", 1);
        assertThat(own.command()).containsExactly("mine");
        assertThat(own.environment()).isEqualTo(launch.environment());
    }

    /**
     * A worker is a device that gets its services.yml and programs from another, its master. A comment "# program" in
     * that file pins a folder to a version.
     */
    @Test
    void workerRunsTheProgramVersionsThatTheMasterPinned() throws IOException {
        String id = "a".repeat(64);
        String workerFile =
                "# This file comes from the master: office\nmicroservices:\n  a: %s\n# program " + id + " %s\n";
        String pinnedToolFolder = workerFile.formatted("""
                {command: [./tool/.venv/bin/python, $(AION_SERVICES_DIR)/tool/a.py, $(AION_SERVICES_DIR)/tool2/b],
                    env: {LIBS: "$(AION_SERVICES_DIR)/tool:$(AION_SERVICES_DIR)/tool/.venv"}}""", "./tool");
        assertThat(resolve(pinnedToolFolder, 1).launchable().toString())
                .contains("its folder ./tool has not been copied from the master to");
        Path version = Files.createDirectories(home.resolve("programs/versions/" + id));
        Files.createFile(version.resolve("run"));
        Path python = Files.createFile(
                Files.createDirectories(services.resolve("tool/.venv/bin")).resolve("python"));

        ProcessLaunch launch = launch(pinnedToolFolder, 1);
        // Paths in ./tool lead to the pinned version, except for the locally installed .venv. tool2 is not pinned.
        assertThat(launch.command()).containsExactly(python.toString(), version + "/a.py", services + "/tool2/b");
        assertThat(launch.environment()).containsEntry("LIBS", version + ":" + services + "/tool/.venv");
        assertThat(launch.directory()).isEqualTo(home.resolve("Runtime/a"));

        // The working directory can be pinned too.
        ProcessLaunch pinnedWorkingDirectory = launch(workerFile.formatted("{}", "Runtime/a"), 1);
        assertThat(pinnedWorkingDirectory.command()).containsExactly(version + "/run");
        assertThat(pinnedWorkingDirectory.directory()).isEqualTo(version);
    }

    /** Writes the secret {@code db}. */
    private void writeSecret(byte[] secret) throws IOException {
        Files.createDirectories(home.resolve("secrets"));
        Files.write(home.resolve("secrets/db"), secret);
    }

    private ProcessLaunchResolver launches() {
        return new ProcessLaunchResolver(
                new LaunchSettings(
                        home,
                        services,
                        "somewhere",
                        () -> url,
                        Map.of("KANBAN_ADDR", "localhost:11010"),
                        (_, _, _) -> Map.of()),
                services.resolve("microservices"));
    }

    private ProcessLaunch launch(String yaml, int number) {
        return (ProcessLaunch) resolve(yaml, number).launch().orElseThrow();
    }

    private ResolvedLaunch resolve(String yaml, int number) {
        ParsedServices parsed = ServicesParser.parse(yaml.getBytes(StandardCharsets.UTF_8), "services.yml");
        assertThat(parsed.file()).as(parsed.faults().toString()).isPresent();
        ServicesFile file = parsed.file().orElseThrow();
        return launches().resolve(file, file.microservices().values().iterator().next(), number);
    }
}
