package io.aion.allinone;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AionService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What can't read {@code config/services.txt} says the same; where it does not, these tests say which file lacks what. */
class ServicesTest {

    private static final Path PROJECT = Path.of("..");

    @Test
    void everyFileThatNamesServicesNamesThemAll() {
        List<String> lacking = AionService.all().stream()
                .flatMap(ServicesTest::lacking)
                .distinct()
                .toList();
        assertThat(lacking)
                .as("docs/internals/new-service.md explains each of them")
                .isEmpty();
    }

    @Test
    void everyServiceIsInTheList() throws IOException {
        List<String> listed = Stream.concat(AionService.all().stream().map(AionService::name), Stream.of("all-in-one"))
                .toList();
        try (Stream<Path> modules = Files.list(PROJECT)) {
            assertThat(modules.filter(ServicesTest::isProgram)
                            .map(module -> module.getFileName().toString()))
                    .as("modules with a program of Spring, which config/services.txt must list")
                    .isSubsetOf(listed);
        }
    }

    @Test
    void noTwoHaveTheSamePort() {
        List<Integer> ports = new ArrayList<>();
        for (AionService service : AionService.all()) {
            ports.add(service.httpPort());
            ports.add(service.actuatorPort());
            ports.addAll(service.otherPorts().values());
        }
        assertThat(ports).as("ports in config/services.txt").doesNotHaveDuplicates();
    }

    private static Stream<String> lacking(AionService service) {
        String name = service.name();
        String image = service.image();
        String imageModule = name.equals("service-broker") ? "service-broker-kubernetes" : name;
        String manifests = "k8s/base/" + name;
        List<String> ports =
                new ArrayList<>(List.of(port("http", service.httpPort()), port("actuator", service.actuatorPort())));
        List<String> properties = new ArrayList<>();
        List<String> open = new ArrayList<>();
        service.otherPorts().forEach((what, port) -> {
            ports.add(port(what, port));
            open.add("- port: " + what + "\n");
            properties.add("| `aion.%s.%s.port` | `%d` |".formatted(name, what, port));
        });
        return Stream.of(
                        lacking("pom.xml", "<module>" + name + "</module>"),
                        lacking(
                                imageModule + "/pom.xml",
                                "<image.skip>false</image.skip>",
                                "<image.name>" + image + "</image.name>"),
                        lacking("all-in-one/pom.xml", "<artifactId>" + name + "</artifactId>"),
                        lacking(name + "/src/main/java/"
                                + service.configurationClass().replace('.', '/') + ".java"),
                        lacking("k8s/base/kustomization.yaml", "  - " + name + "\n"),
                        lacking(
                                manifests + "/kustomization.yaml",
                                "app.kubernetes.io/name: " + image + "\n",
                                "app.kubernetes.io/component: service\n"),
                        lacking(
                                manifests + "/deployment.yaml",
                                "  name: " + image + "\n",
                                "image: latonaio/" + image + "\n",
                                "{name: AION_API_ALLOWED_HOSTS, value: " + image + "}",
                                "limits: {memory: " + service.memoryLimit() + "}"),
                        lacking(manifests + "/deployment.yaml", ports.toArray(String[]::new)),
                        lacking(
                                manifests + "/service.yaml",
                                "  name: " + image + "\n",
                                "{name: http, port: " + service.httpPort() + ", targetPort: http}"),
                        lacking("k8s/base/network-policies.yaml", open.toArray(String[]::new)),
                        lacking("docs/reference/configuration.md", properties.toArray(String[]::new)),
                        lacking(
                                "docs/operating/containers.md",
                                "| `" + image + "` |",
                                service.httpPort() + " HTTP",
                                service.actuatorPort() + " Actuator"))
                .flatMap(List::stream);
    }

    private static String port(String name, int port) {
        return "{name: " + name + ", containerPort: " + port + "}";
    }

    private static List<String> lacking(String file, String... texts) {
        Path path = PROJECT.resolve(file);
        if (!Files.exists(path)) {
            return List.of(file + " is not there");
        }
        String content = text(path);
        return Stream.of(texts)
                .filter(text -> !content.contains(text))
                .map(text -> file + " lacks: " + text.strip())
                .toList();
    }

    private static boolean isProgram(Path module) {
        Path sources = module.resolve("src/main/java");
        if (!Files.isDirectory(sources)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .anyMatch(file -> text(file).contains("\n@SpringBoot"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
