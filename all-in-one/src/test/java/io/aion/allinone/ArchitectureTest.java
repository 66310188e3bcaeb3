package io.aion.allinone;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.aion.spring.AionService;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Enforces the architecture's rules on packages, dependencies and documentation. */
class ArchitectureTest {

    /** The packages that contain only decision logic, and so must not use I/O, clocks or threads. */
    private static final String[] PURE_PACKAGES = {
        "io.aion.kanban..",
        "io.aion.topology..",
        "io.aion.services..",
        "io.aion.rules..",
        "io.aion.routes..",
        "io.aion.broker.instances..",
        "io.aion.broker.topology..",
        "io.aion.broker.named..",
        "io.aion.broker.explain..",
        "io.aion.fleet.rollout..",
        "io.aion.broker.kubernetes.objects..",
        "io.aion.spring.leadership..",
        "io.aion.status.window..",
        "io.aion.status.board..",
        "io.aion.status.rules.journal..",
        "io.aion.status.rules.plan..",
        "io.aion.status.cycle..",
        "io.aion.sweeper.rules..",
        "io.aion.sweeper.waiting..",
        "io.aion.send.plan..",
        "io.aion.avis.logs.lines..",
        "io.aion.avis.picks.entries..",
        "io.aion.avis.picks.groups..",
        "io.aion.avis.picks.rules..",
        "io.aion.avis.picks.state..",
        "io.aion.avis.signin.access.."
    };
    /** The root package of each service. */
    private static final List<String> SERVICES = AionService.all().stream()
            .map(service -> service.configurationClass()
                    .substring(0, service.configurationClass().lastIndexOf('.')))
            .toList();

    private static final int MAX_FEATURES = 12;

    private static final String TYPE = "(?m)^public (?:(?:final|sealed|non-sealed|abstract|strictfp) )*"
            + "(?:class|record|interface|enum|@interface) ";
    private static final Pattern PUBLIC_TYPE = Pattern.compile(TYPE);
    /** Matches the end of a comment, any lines of annotations, and then the type declaration. */
    private static final Pattern DOCUMENTED_TYPE =
            Pattern.compile("(?m)^ ?(?:/\\*\\*.*)?\\*/\\R(?:[@ }).\"].*\\R)*" + TYPE.replace("(?m)^", ""));

    /** Matches a log call that names a kanban (message) or its flow only in the text, without structured ids. */
    private static final Pattern PLAIN_LINE =
            Pattern.compile("(?i)\\blog\\.(?:info|warn|error)\\(\\s*\"[^\"]*(?<!static )\\b(?:kanban|flow) \\{}");

    @Test
    void decisionPackagesUseNoIoClockOrThreads() {
        assertRule(noClasses()
                .that()
                .resideInAnyPackage(PURE_PACKAGES)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.springframework..",
                        "com.rabbitmq..",
                        "java.net.http..",
                        "io.fabric8.kubernetes.client.impl..",
                        "io.fabric8.kubernetes.client.informers..",
                        "io.fabric8.kubernetes.client.dsl..",
                        "java.nio.channels..",
                        "java.sql..")
                .because("what decides is a pure function over records"));
        assertRule(noClasses()
                .that()
                .resideInAnyPackage(PURE_PACKAGES)
                .should()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Files.class, Thread.class)
                .because("time and files are handed in"));
    }

    @Test
    void servicesAreIndependentAndCommonModulesDoNotUseSpring() throws IOException {
        for (String service : SERVICES) {
            String[] others = SERVICES.stream()
                    .filter(other -> !other.equals(service))
                    .map(o -> o + "..")
                    .toArray(String[]::new);
            assertRule(noClasses()
                    .that()
                    .resideInAPackage(service + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(others));
        }
        assertRule(noClasses()
                .that()
                .resideInAnyPackage(packagesOf("common-kanban"))
                .or()
                .resideInAnyPackage(packagesOf("common-pipeline"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.springframework..", "io.aion.spring..")
                .because("microservices and aionctl run without Spring"));
    }

    @Test
    void packagesOfAServiceHaveNoCycles() {
        for (String service : SERVICES) {
            assertRule(slices().matching(service + ".(*)..").should().beFreeOfCycles());
        }
    }

    /** Each layer may use only the layers before it. See docs/internals/architecture.md. */
    @Test
    void messagingDependsInOneDirectionOnly() {
        List<String> layers = Stream.of("", ".connection", ".message", ".state", ".sending", ".receiving", ".handling")
                .map(name -> "io.aion.messaging" + name)
                .toList();
        for (int i = 0; i < layers.size(); i++) {
            assertRule(noClasses()
                    .that()
                    .resideInAPackage(layers.get(i))
                    .should()
                    .dependOnClassesThat(resideInAPackage("io.aion.messaging..")
                            .and(resideOutsideOfPackages(
                                    layers.subList(0, i + 1).toArray(String[]::new)))));
        }
        // The source files must not form cycles either.
        assertRule(
                slices().assignedFrom(new FilesOf("io.aion.messaging")).should().beFreeOfCycles());
    }

    /** Limits the feature packages of a service. The package of its HTTP API does not count. */
    @Test
    void aServiceHasFewPackages() {
        for (String service : SERVICES) {
            Set<String> features = OwnClasses.ALL.stream()
                    .map(JavaClass::getPackageName)
                    .filter(name -> name.startsWith(service + "."))
                    .map(name -> name.substring(service.length() + 1).split("\\.")[0])
                    .filter(name -> !name.equals("api"))
                    .collect(Collectors.toCollection(TreeSet::new));
            assertThat(features).as("features of " + service).hasSizeLessThanOrEqualTo(MAX_FEATURES);
        }
    }

    @Test
    void everyPublicTypeHasJavadoc() {
        List<String> undocumented = mainSources(new File(".."))
                .filter(file -> PUBLIC_TYPE.matcher(text(file)).find())
                .filter(file -> !DOCUMENTED_TYPE.matcher(text(file)).find())
                .map(Path::toString)
                .toList();
        assertThat(undocumented).as("public types without Javadoc").isEmpty();
    }

    /** A log line at level info or above that mentions a kanban must be searchable by the kanban's ids. */
    @Test
    void aLogLineAboutAKanbanCarriesItsIds() {
        List<String> plain = mainSources(new File(".."))
                .filter(file -> PLAIN_LINE.matcher(text(file)).find())
                .map(Path::toString)
                .toList();
        assertThat(plain).as("use KanbanLogLine.about").isEmpty();
    }

    @Test
    void everyPackageIsNullMarked() {
        // io.aion.kanbanpb is generated from Protocol Buffers.
        List<String> unmarked = OwnClasses.ALL.stream()
                .filter(type -> !type.getPackageName().startsWith("io.aion.kanbanpb"))
                .map(type -> type.getPackage())
                .distinct()
                .filter(folder -> !folder.isAnnotatedWith(NullMarked.class))
                .map(folder -> folder.getName())
                .toList();
        assertThat(unmarked).isEmpty();
    }

    @Test
    void onlyTheNamesClassContainsQueueNameLiterals() {
        List<String> queueNameLiterals = List.of("\"after.", "\"before.", "\"route.", "\"activate.", "\"kanban.log\"");
        List<String> offenders = mainSources(new File(".."))
                .filter(file -> !file.endsWith("Names.java"))
                .filter(file -> queueNameLiterals.stream().anyMatch(text(file)::contains))
                .map(Path::toString)
                .toList();
        assertThat(offenders).isEmpty();
    }

    /** Skips build output, because other tests add and remove files there concurrently. */
    private static Stream<Path> mainSources(File folder) {
        return Stream.ofNullable(folder.listFiles())
                .flatMap(Stream::of)
                .filter(file -> !file.getName().matches("\\..*|target|node_modules"))
                .flatMap(file -> file.isDirectory() ? mainSources(file) : Stream.of(file.toPath()))
                .filter(file -> file.toString().endsWith(".java"))
                .filter(file -> file.toString().contains("src/main/java"));
    }

    private static String[] packagesOf(String module) throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("..", module, "src/main/java/io/aion"))) {
            return folders.map(folder -> "io.aion." + folder.getFileName() + "..")
                    .toArray(String[]::new);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Checks a rule against the project's own classes. */
    private static void assertRule(ArchRule rule) {
        rule.check(OwnClasses.ALL);
    }

    /** One slice for each source file below a package. */
    private record FilesOf(String root) implements SliceAssignment {

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return type.getName().startsWith(root + ".")
                    ? SliceIdentifier.of(type.getName().split("\\$")[0])
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the files of " + root;
        }
    }
}
