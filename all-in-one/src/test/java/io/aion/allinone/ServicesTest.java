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

/**
 * Checks the files that repeat the content of {@code config/services.txt}, the list of AION's own services with their
 * images and ports. {@code AionService.all()} reads that list. A failure names the file and the missing text.
 */
class ServicesTest {

    private static final Path PROJECT = Path.of("..");

    @Test
    void everyFileThatListsServicesIsComplete() {
        List<String> missingEntries = AionService.all().stream()
                .flatMap(ServicesTest::missingEntries)
                .distinct()
                .toList();
        assertThat(missingEntries)
                .as("missing entries; see docs/internals/new-service.md")
                .isEmpty();
    }

    @Test
    void everyServiceIsInTheList() throws IOException {
        List<String> listed = Stream.concat(AionService.all().stream().map(AionService::name), Stream.of("all-in-one"))
                .toList();
        try (Stream<Path> modules = Files.list(PROJECT)) {
            assertThat(modules.filter(ServicesTest::isProgram)
                            .map(module -> module.getFileName().toString()))
                    .as("modules with a Spring Boot application, which config/services.txt must list")
                    .isSubsetOf(listed);
        }
    }

    @Test
    void noTwoServicesShareAPort() {
        List<Integer> ports = new ArrayList<>();
        for (AionService service : AionService.all()) {
            ports.add(service.httpPort());
            ports.add(service.actuatorPort());
            ports.addAll(service.otherPorts().values());
        }
        assertThat(ports).as("ports in config/services.txt").doesNotHaveDuplicates();
    }

    /** Returns a message for each entry of the service that a POM, Kubernetes manifest or document lacks. */
    private static Stream<String> missingEntries(AionService service) {
        String name = service.name();
        String image = service.image();
        String imageModule = name.equals("service-broker") ? "service-broker-kubernetes" : name;
        String manifests = "k8s/base/" + name;
        List<String> ports =
                new ArrayList<>(List.of(port("http", service.httpPort()), port("actuator", service.actuatorPort())));
        List<String> properties = new ArrayList<>();
        List<String> networkPolicyPorts = new ArrayList<>();
        service.otherPorts().forEach((what, port) -> {
            ports.add(port(what, port));
            networkPolicyPorts.add("- port: " + what + "\n");
            properties.add("| `aion.%s.%s.port` | `%d` |".formatted(name, what, port));
        });
        return Stream.of(
                        missingEntries("pom.xml", "<module>" + name + "</module>"),
                        missingEntries(
                                imageModule + "/pom.xml",
                                "<image.skip>false</image.skip>",
                                "<image.name>" + image + "</image.name>"),
                        missingEntries("all-in-one/pom.xml", "<artifactId>" + name + "</artifactId>"),
                        missingEntries(name + "/src/main/java/"
                                + service.configurationClass().replace('.', '/') + ".java"),
                        missingEntries("k8s/base/kustomization.yaml", "  - " + name + "\n"),
                        missingEntries(
                                manifests + "/kustomization.yaml",
                                "app.kubernetes.io/name: " + image + "\n",
                                "app.kubernetes.io/component: service\n"),
                        missingEntries(
                                manifests + "/deployment.yaml",
                                "  name: " + image + "\n",
                                "image: latonaio/" + image + "\n",
                                "{name: AION_API_ALLOWED_HOSTS, value: " + image + "}",
                                "limits: {memory: " + service.memoryLimit() + "}"),
                        missingEntries(manifests + "/deployment.yaml", ports.toArray(String[]::new)),
                        missingEntries(
                                manifests + "/service.yaml",
                                "  name: " + image + "\n",
                                "{name: http, port: " + service.httpPort() + ", targetPort: http}"),
                        missingEntries("k8s/base/network-policies.yaml", networkPolicyPorts.toArray(String[]::new)),
                        missingEntries("docs/reference/configuration.md", properties.toArray(String[]::new)),
                        missingEntries(
                                "docs/operating/containers.md",
                                "| `" + image + "` |",
                                service.httpPort() + " HTTP",
                                service.actuatorPort() + " Actuator"))
                .flatMap(List::stream);
    }

    private static String port(String name, int port) {
        return "{name: " + name + ", containerPort: " + port + "}";
    }

    /** Returns a message for each text that the file does not contain, or one message if the file is missing. */
    private static List<String> missingEntries(String file, String... texts) {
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
