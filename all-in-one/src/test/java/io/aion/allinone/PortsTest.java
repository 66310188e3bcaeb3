package io.aion.allinone;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import io.aion.spring.AionService;
import io.aion.testing.Generated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares docs/reference/ports.md with the configuration and the controllers. {@code Generated.part} asserts that the
 * named section equals the given text; {@code -Daion.update=true} regenerates it. "all-in-one" is the process that runs
 * all of AION's services together.
 */
class PortsTest {

    private static final String WEB = "org.springframework.web.bind.annotation.";
    private static final Path DOC = Path.of("../docs/reference/ports.md");

    @Test
    void everyPortIsInTheDocs() throws IOException {
        StringBuilder table = new StringBuilder("| process | HTTP | Actuator | others |\n|---|---|---|---|\n");
        String all = Files.readString(Path.of("src/main/resources/application.yml"));
        String additionalPorts = AionService.all().stream()
                .flatMap(PortsTest::additionalPorts)
                .sorted()
                .collect(Collectors.joining(", "));
        // The top-level "server" has the HTTP port, and the indented one, below "management", the Actuator's.
        row(table, "all-in-one", port(all, "(?m)^server:"), port(all, "(?m)^  server:"), additionalPorts);
        for (AionService service : AionService.all()) {
            row(
                    table,
                    service.name(),
                    service.httpPort(),
                    service.actuatorPort(),
                    additionalPorts(service).collect(Collectors.joining(", ")));
        }
        Generated.part(DOC, "ports", table.toString());
    }

    @Test
    void everyEndpointIsInTheDocs() throws IOException {
        TreeMap<String, TreeSet<String>> calls = new TreeMap<>();
        for (JavaClass type : OwnClasses.ALL) {
            if (type.isAnnotatedWith(WEB + "RestController")) {
                calls.computeIfAbsent(serviceOf(type), key -> new TreeSet<>()).addAll(calls(type));
            }
        }
        StringBuilder table = new StringBuilder("| service | call |\n|---|---|\n");
        calls.forEach((service, lines) -> lines.forEach(line ->
                table.append("| ").append(service).append(" | `").append(line).append("` |\n")));
        Generated.part(DOC, "calls", table.toString());
    }

    private static String serviceOf(JavaClass controller) {
        // The third part of a package name identifies the service, as in io.aion.broker.
        String prefix = "io.aion." + controller.getPackageName().split("\\.")[2] + ".";
        return AionService.all().stream()
                .filter(service -> service.configurationClass().startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .name();
    }

    /**
     * Finds the annotations by name, because a test dependency on Spring's annotations would remove them from the jar.
     */
    private static List<String> calls(JavaClass controller) {
        String base = controller
                .tryGetAnnotationOfType(WEB + "RequestMapping")
                .map(PortsTest::path)
                .orElse("");
        List<String> lines = new ArrayList<>();
        for (JavaMethod method : controller.getMethods()) {
            for (String verb : List.of("Get", "Put", "Post", "Delete")) {
                method.tryGetAnnotationOfType(WEB + verb + "Mapping")
                        .ifPresent(mapping -> lines.add(verb.toUpperCase(Locale.ROOT) + " " + base + path(mapping)));
            }
        }
        return lines;
    }

    private static String path(JavaAnnotation<?> mapping) {
        return Stream.of("value", "path")
                .flatMap(name -> mapping.get(name).stream())
                .map(value -> (Object[]) value)
                .filter(paths -> paths.length > 0)
                .map(paths -> String.valueOf(paths[0]))
                .findFirst()
                .orElse("");
    }

    private static Stream<String> additionalPorts(AionService service) {
        return service.otherPorts().entrySet().stream()
                .map(port -> port.getKey() + " " + port.getValue())
                .sorted();
    }

    private static void row(StringBuilder table, String process, int http, int actuator, String others) {
        table.append("| %s | %d | %d | %s |%n".formatted(process, http, actuator, others));
    }

    /** Returns the port in the YAML block whose first line matches the pattern {@code below}. */
    private static int port(String yaml, String below) {
        Matcher port =
                Pattern.compile(below + "\\s+address: \\S+\\s+port: (\\d+)").matcher(yaml);
        assertThat(port.find()).isTrue();
        return Integer.parseInt(port.group(1));
    }
}
