package io.aion.allinone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import io.aion.spring.AionService;
import io.aion.testing.Generated;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.json.JsonParserFactory;

/** Checks that every {@code aion.*} property is documented, and that unknown ones are rejected. */
class ConfigurationTest {

    private static final String METADATA = "META-INF/spring-configuration-metadata.json";

    @TempDir
    Path home;

    /**
     * Compares docs/reference/configuration.md with the property records. {@code -Daion.update=true} regenerates it.
     */
    @Test
    void everyPropertyIsInTheDocs() throws IOException {
        TreeMap<String, String> lines = new TreeMap<>();
        for (URL url : Collections.list(ConfigurationTest.class.getClassLoader().getResources(METADATA))) {
            try (InputStream in = url.openStream()) {
                String json = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                Object properties =
                        JsonParserFactory.getJsonParser().parseMap(json).getOrDefault("properties", List.of());
                for (Object each : (List<?>) properties) {
                    Map<?, ?> property = (Map<?, ?>) each;
                    String name = String.valueOf(property.get("name"));
                    if (name.startsWith("aion.")) {
                        String meaning = Objects.toString(property.get("description"), "");
                        assertThat(meaning).as(name + " has a description").hasSizeGreaterThan(10);
                        lines.put(
                                name,
                                "| `%s` | %s | %s |%n".formatted(name, defaultValue(property), markdown(meaning)));
                    }
                }
            }
        }
        assertThat(lines).hasSizeGreaterThan(40);
        Generated.part(
                Path.of("../docs/reference/configuration.md"),
                "properties",
                "| property | default | meaning, and the default's reason |\n|---|---|---|\n"
                        + String.join("", lines.values()));
    }

    @ParameterizedTest
    @MethodSource("programs")
    void aMisspeltPropertyStopsTheStartOfEachProgram(Class<?> program) throws ReflectiveOperationException {
        MethodHandle main = MethodHandles.publicLookup()
                .findStatic(program, "main", MethodType.methodType(void.class, String[].class));
        String[] arguments = {"--aion.home=" + home, "--aion.rabbitmq.ulr=amqp://nowhere", "--server.port=0"};
        assertThatThrownBy(() -> main.invoke(arguments))
                .hasMessageContaining("aion.rabbitmq.ulr")
                .hasMessageContaining("did you mean aion.rabbitmq.url?");
        assertThat(home).as("nothing was begun").isEmptyDirectory();
    }

    /** Returns the main classes of all-in-one and of each standalone service. */
    static List<Class<?>> programs() {
        List<Class<?>> programs = OwnClasses.ALL.stream()
                .filter(type -> type.isAnnotatedWith(SpringBootConfiguration.class))
                .<Class<?>>map(JavaClass::reflect)
                .toList();
        assertThat(programs).hasSize(1 + AionService.all().size());
        return programs;
    }

    private static String defaultValue(Map<?, ?> property) {
        Object value = property.get("defaultValue");
        return value == null || value.equals("") ? "" : "`" + value + "`";
    }

    private static String markdown(String javadoc) {
        return javadoc.replaceAll("\\{@(?:code|link) ([^}]*)}", "`$1`").replace("|", "\\|");
    }
}
