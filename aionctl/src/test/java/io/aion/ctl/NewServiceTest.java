package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.ctl.main.CommandTree;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code aionctl new service}, which creates a microservice project in {@code folder} and adds it to
 * {@code services.yml}. {@code clients} holds a fake client library for each language. Exit code 2 means an invalid
 * command line, and 5 that the command was refused.
 */
class NewServiceTest {

    private static final Path EXAMPLES = Path.of("../examples").toAbsolutePath().normalize();
    private static final List<String> LANGUAGES = List.of("python", "go", "node", "java");

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path folder;

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path clients;

    @BeforeEach
    void createClientPackages() throws IOException {
        for (String language : LANGUAGES) {
            Files.createDirectories(clients.resolve(language).resolve("deep"));
            Files.writeString(clients.resolve(language).resolve("VERSION"), "1.2.3\n");
            Files.writeString(clients.resolve(language).resolve("deep/client"), language);
        }
    }

    private CommandResult createService(String name, String language) {
        return run(Map.of("AION_CLIENTS", clients.toString()), name, language);
    }

    private CommandResult run(Map<String, String> variables, String name, String language) {
        return command(variables, "--lang", language, "--", name);
    }

    /** Runs {@code aionctl new service} with the given environment variables and further arguments. */
    private CommandResult command(Map<String, String> variables, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Env env = new Env(
                new ByteArrayInputStream(new byte[0]),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false,
                false,
                variables,
                Clock.systemUTC());
        List<String> line = new ArrayList<>(List.of("new", "service", "--in", folder.toString()));
        line.addAll(List.of(arguments));
        int code = CommandTree.execute(env, line.toArray(String[]::new));
        return new CommandResult(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private ServicesFile services() throws IOException {
        return ServicesParser.parse(Files.readAllBytes(folder.resolve("services.yml")), "services.yml")
                .file()
                .orElseThrow();
    }

    private List<String> createdFiles() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void createsACompleteProjectInEachLanguage() throws IOException {
        for (String language : LANGUAGES) {
            CommandResult run = createService("watch-" + language, language);
            assertThat(run.code()).as(run.err()).isZero();
            assertThat(run.out()).isEmpty();
            Path service = folder.resolve("watch-" + language);
            assertThat(service.resolve("run")).isExecutable();
            assertThat(service.resolve("lib/deep/client")).hasContent(language);
            for (String file : List.of("Dockerfile", "README.md", ".gitignore", ".dockerignore")) {
                assertThat(service.resolve(file)).exists();
            }
        }
        assertThat(services().microservices().keySet())
                .containsExactly("watch-python", "watch-go", "watch-node", "watch-java");
        // On Kubernetes, only the Python microservice runs from the shared folder of programs.
        assertThat(services().microservices().values())
                .map(service -> service.fromFolder())
                .containsExactly(true, false, false, false);
        assertThat(services().microservices().get("watch-go")).satisfies(service -> {
            assertThat(service.command()).containsExactly("./watch-go/run");
            assertThat(service.always()).isTrue();
            assertThat(service.startup())
                    .as("starts without waiting for its first message")
                    .isTrue();
        });
        assertThat(createdFiles())
                .contains(
                        "watch-python/watch_python_service.py",
                        "watch-python/test_watch_python_service.py",
                        "watch-node/watch-node.test.js",
                        "watch-java/src/test/java/microservice/WatchJavaServiceTest.java");
    }

    @Test
    void anEditDuringTheBuildDoesNotCountAsBuilt() throws IOException, InterruptedException {
        editDuringBuild("java", "mvn", "src/Late.java", "target/service.jar");
        editDuringBuild("go", "go", "late.go", "bin/scale-go-Linux-x86_64");
    }

    /** The build tool is a script that copies the source, as if compiling it. The source changes during the first build. */
    private void editDuringBuild(String language, String tool, String source, String program)
            throws IOException, InterruptedException {
        assertThat(createService("scale-" + language, language).code()).isZero();
        Path project = folder.resolve("scale-" + language);
        Files.writeString(project.resolve(source), "old");
        Path script = Files.writeString(folder.resolve(tool), """
                #!/bin/sh
                mkdir -p target bin && install %1$s "$([ "$2" = -o ] && echo "$3" || echo %2$s)" && echo new >%1$s
                """.formatted(source, program));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder prepare = new ProcessBuilder(project.resolve("run").toString(), "--prepare");
        prepare.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        prepare.environment().put("JAVA_HOME", System.getProperty("java.home"));

        assertThat(prepare.start().waitFor()).isEqualTo(1);
        assertThat(prepare.start().waitFor()).isZero();

        assertThat(project.resolve(program)).hasContent("new");
    }

    @Test
    void allPlaceholdersAreReplaced() throws IOException {
        for (String language : LANGUAGES) {
            // Names that are awkward as identifiers: punctuation and a leading digit, keywords, and a single letter.
            for (String name : List.of("3d.Scan-a_B", "class", "on", "x")) {
                assertThat(createService(name + "-" + language, language).err()).contains("was created");
            }
        }
        for (String file : createdFiles()) {
            assertThat(file).doesNotContain("{{");
            assertThat(folder.resolve(file)).content().doesNotContain("{{");
        }
        assertThat(createdFiles()).contains("3d.Scan-a_B-python/ms_3d_scan_a_b_python_service.py");
        assertThat(folder.resolve("3d.Scan-a_B-java/src/main/java/microservice/Ms3dScanABJavaService.java"))
                .exists();
        // The version of the fake client library.
        assertThat(folder.resolve("x-python/requirements.txt")).content().contains("-1.2.3-");
    }

    /** The existing text is kept byte for byte. MicroserviceAppenderTest shows this for every valid file. */
    @Test
    void appendsAnEntryToAnExistingServicesYml() throws IOException {
        String before = "# ours\ndeviceName: d   # this one\nmicroservices:\n    a: {always: yes}  # first\n# end";
        Files.writeString(folder.resolve("services.yml"), before);
        assertThat(createService("watch", "go").err()).contains("services.yml has an entry for the new microservice");
        assertThat(folder.resolve("services.yml"))
                .content()
                .startsWith(before + "\n    watch:\n      command: [./watch/run]\n");
        assertThat(services().microservices().keySet()).containsExactly("a", "watch");
    }

    @Test
    void appendsTheEntryToProjectYmlIfThatFileExists() throws IOException {
        Files.writeString(folder.resolve("project.yml"), "microservices:\n  a:\n");
        assertThat(createService("watch", "go").err()).contains("project.yml has an entry for the new microservice");
        assertThat(folder.resolve("services.yml")).doesNotExist();
    }

    @Test
    void printsTheEntryIfItCannotBeAppended() throws IOException {
        // "microservices" is not the last key, so the entry cannot go at the end.
        String before = "microservices:\n  a:\ndeviceName: d\n";
        Files.writeString(folder.resolve("services.yml"), before);
        CommandResult run = createService("watch", "java");
        assertThat(run.code()).isZero();
        assertThat(run.err()).contains(folder.resolve("services.yml") + " was not changed");
        assertThat(folder.resolve("services.yml")).hasContent(before);
        String pasted = before.replace("  a:\n", "  a:\n" + run.out());
        assertThat(ServicesParser.parse(pasted.getBytes(StandardCharsets.UTF_8), "f")
                        .file()
                        .orElseThrow()
                        .microservices())
                .containsKeys("a", "watch");
    }

    @Test
    void reportsAllErrorsAtOnceAndCreatesNothing() throws IOException {
        Files.writeString(folder.resolve("services.yml"), "microservices:\n  watch:\n");
        Files.createDirectory(folder.resolve("watch"));
        Files.writeString(folder.resolve("watch/mine"), "mine");
        CommandResult run = run(Map.of(), "watch", "pyton");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err())
                .contains("did you mean python?", "python, go, node, java")
                .contains(folder.resolve("watch") + " already exists")
                .contains("services.yml already has a microservice 'watch'");
        // An invalid name, and an unsupported language.
        run = run(Map.of(), "-watch", "rust");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err())
                .contains(
                        "letters, digits, '-', '_' and '.'", "no client library for the language 'rust'; --lang takes");
        // No client libraries, then a library without its VERSION file, and then the name of an existing file.
        run = run(Map.of(), "other", "java");
        assertThat(run.code()).isEqualTo(5);
        assertThat(run.err()).contains("AION_CLIENTS", "scripts/clients pack java");
        Files.delete(clients.resolve("go/VERSION"));
        assertThat(createService("other", "go").err()).contains("no client library in " + clients.resolve("go"));
        assertThat(createService("services.yml", "java").code()).isEqualTo(5);
        assertThat(createdFiles()).containsExactly("services.yml", "watch/mine");
    }

    @Test
    void buildsAMissingClientLibraryInAGitClone() throws IOException {
        Path dist = Files.createDirectories(clients.resolve("clients/dist"));
        Path script = Files.createDirectory(clients.resolve("scripts")).resolve("clients");
        Files.writeString(script, "#!/bin/sh\nmkdir " + dist + "/$2 && echo 4.5.6 >" + dist + "/$2/VERSION\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        Map<String, String> variables = Map.of("AION_CLIENTS", dist.toString());
        assertThat(run(variables, "watch", "node").err()).contains("was created");
        assertThat(folder.resolve("watch/package.json")).content().contains("-4.5.6.tgz");
        assertThat(run(variables, "watch", "go").err())
                .contains("already exists")
                .doesNotContain("no client");
        assertThat(dist.resolve("go")).as("no build if the name is taken").doesNotExist();

        // A failed build creates no project.
        Files.writeString(script, "#!/bin/sh\nexit 1\n");
        CommandResult failed = run(variables, "other", "go");
        assertThat(failed.code()).isEqualTo(5);
        assertThat(failed.err()).contains("could not build", "scripts/clients pack go");
        assertThat(folder.resolve("other")).doesNotExist();
    }

    @Test
    void reportsAnInvalidServicesYmlAndLeavesItUnchanged() throws IOException {
        Files.writeString(folder.resolve("services.yml"), "microservices:\n  a: {scale: 0}\n");
        CommandResult run = createService("watch", "java");
        assertThat(run.code()).isEqualTo(5);
        assertThat(run.err()).contains("services.yml:2:14: error");
        assertThat(createdFiles()).containsExactly("services.yml");
    }

    @Test
    void detectorTemplateCopiesTheExamplesCode() throws IOException {
        Path examples = Files.createSymbolicLink(clients.resolve("examples"), EXAMPLES);
        Path decoders =
                Files.createSymbolicLink(clients.resolve("microservices"), EXAMPLES.resolveSibling("microservices"));
        // The first path is the layout of the package, and the second that of a Git clone.
        for (String place : List.of("clients", "clients/dist")) {
            Path client = Files.createDirectories(clients.resolve(place).resolve("python"));
            Files.writeString(client.resolve("VERSION"), "1.2.3\n");
            Map<String, String> variables =
                    Map.of("AION_CLIENTS", clients.resolve(place).toString());
            String name = place.replace('/', '-') + "-eyes";
            CommandResult run = command(variables, name, "--template", "detector");
            assertThat(run.code()).as(run.err()).isZero();
            Path service = folder.resolve(name);
            assertThat(service.resolve("run")).isExecutable().content().contains("./fetch || true");
            assertThat(service.resolve("fetch")).isExecutable();
            assertThat(service.resolve(name.replace('-', '_') + "_service.py"))
                    .hasSameTextualContentAs(EXAMPLES.resolve("camera-watch/detector.py"));
            assertThat(services().microservices().get(name))
                    .satisfies(entry -> assertThat(entry.env()).containsKey("MODEL"));
        }
        Files.delete(decoders);
        Files.delete(examples); // JUnit warns of a link that leads out of its folder
        for (String file : createdFiles()) {
            assertThat(folder.resolve(file)).content().doesNotContain("{{");
        }
    }

    @Test
    void cycleTemplateDeclaresItsCycleInServicesYml() throws IOException {
        CommandResult run = command(Map.of("AION_CLIENTS", clients.toString()), "press", "--template", "cycle");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(folder.resolve("press/src/main/java/microservice/PressService.java"))
                .content()
                .contains("class PressService");
        assertThat(services().microservices().get("press"))
                .satisfies(entry -> assertThat(entry.cycle()).isPresent());
    }

    @Test
    void fromCopiesTheSourceOfEachBuiltInConnector() throws IOException {
        Path sources = Path.of("../microservices").toAbsolutePath().normalize();
        Path link = Files.createSymbolicLink(clients.resolve("microservices"), sources);
        Files.createDirectories(clients.resolve("clients"));
        Files.move(clients.resolve("python"), clients.resolve("clients/python"));
        Map<String, String> variables =
                Map.of("AION_CLIENTS", clients.resolve("clients").toString());
        String listed = "microservices:\n  inbox:\n    readyMade: {folder: {path: /mnt/scanner}}\n";
        Files.writeString(folder.resolve("services.yml"), listed);

        // For a microservice that services.yml already lists, aionctl only prints the line to add.
        CommandResult run = command(variables, "inbox", "--from", "folder");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).isEqualTo("command: [./inbox/run]\n");
        assertThat(folder.resolve("services.yml")).hasContent(listed);

        for (String from : ReadyMadeCatalog.programNames()) {
            run = command(variables, "my-" + from, "--from", from);
            assertThat(run.code()).as(run.err()).isZero();
            assertThat(folder.resolve("my-" + from + "/my_" + from.replace('-', '_') + "_service.py"))
                    .hasSameTextualContentAs(sources.resolve(from + "/main.py"));
            assertThat(services().microservices().get("my-" + from)).satisfies(entry -> {
                assertThat(entry.command()).containsExactly("./my-" + from + "/run");
                assertThat(entry.readyMade().orElseThrow().name()).isEqualTo(from);
            });
        }
        Files.delete(link); // JUnit warns of a link that leads out of its folder
        assertThat(createdFiles())
                .contains("my-mqtt/readymade/mqtt_connection.py", "my-mqtt/settings.json", "my-mqtt/readymade/retry.py")
                .doesNotContain("my-mqtt/main.py", "my-mqtt/test_mqtt.py");
        assertThat(folder.resolve("my-mqtt/requirements.txt")).content().contains("aion_kanban-1.2.3", "paho-mqtt");
        assertThat(folder.resolve("my-browser/requirements.txt")).content().contains("websockets", "aiortc");
    }

    @Test
    void reportsAnUnknownConnectorOrAConflictingLanguage() throws IOException {
        Map<String, String> variables = Map.of("AION_CLIENTS", clients.toString());
        CommandResult run = command(variables, "cloud", "--from", "mqt");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("did you mean mqtt?");
        assertThat(command(variables, "cloud", "--from", "mqtt", "--lang", "go").err())
                .contains("omit --lang");
        assertThat(createdFiles()).isEmpty();
    }

    @Test
    void reportsAnUnknownOrUnusableTemplate() throws IOException {
        Map<String, String> variables = Map.of("AION_CLIENTS", clients.toString());
        CommandResult run = command(variables, "watch", "-t", "detektor");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("did you mean detector?");
        run = command(variables, "watch", "--lang", "go", "--template", "detector");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("is only available in python; omit --lang");
        // The template copies from the examples, which the fake installation lacks.
        run = command(variables, "watch", "--template", "detector");
        assertThat(run.code()).isEqualTo(5);
        assertThat(run.err()).contains("needs examples/camera-watch").contains(clients.toString());
        run = command(variables, "watch");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("Missing required option: '--lang=LANG'");
        assertThat(createdFiles()).isEmpty();
    }

    /** The templates repeat the dependency versions of the client libraries. */
    @Test
    void templatesUseTheSameVersionsAsTheClientLibraries() throws IOException {
        Path templates = Path.of("src/main/resources/io/aion/ctl/new");
        Path sources = Path.of("../clients");
        assertThat(templates.resolve("go/go.sum")).hasSameTextualContentAs(sources.resolve("go/go.sum"));
        List<String> modules = Files.readString(sources.resolve("go/go.mod"))
                .lines()
                .filter(line -> line.startsWith("\tgithub.com/"))
                .map(line -> line.replace(" // indirect", ""))
                .toList();
        assertThat(modules).isNotEmpty();
        assertThat(Files.readString(templates.resolve("go/go.mod"))).contains(modules);
        assertThat(Files.readString(templates.resolve("java/pom.xml")))
                .contains("<version>" + property("spring-boot.version") + "</version>")
                .contains("<java.version>" + property("client.java") + "</java.version>");
    }

    /** Returns a property of the root {@code pom.xml}. */
    private static String property(String name) throws IOException {
        String pom = Files.readString(Path.of("../pom.xml"));
        return pom.substring(pom.indexOf("<" + name + ">") + name.length() + 2, pom.indexOf("</" + name + ">"));
    }
}
