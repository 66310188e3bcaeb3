package io.aion.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of AION's services, as listed in {@code config/services.txt}.
 *
 * @param name the module name and {@code spring.application.name}
 * @param image the name of its image and of its Kubernetes Deployment
 * @param httpPort the port of its HTTP API
 * @param actuatorPort the Actuator port
 * @param otherPorts its additional ports by name, configurable as {@code aion.<service>.<name>.port}
 * @param memoryLimit the memory limit of its pod, such as {@code 320Mi}
 * @param configurationClass the configuration class through which the module all-in-one runs this service together with the
 *     others
 */
public record AionService(
        String name,
        String image,
        int httpPort,
        int actuatorPort,
        Map<String, Integer> otherPorts,
        String memoryLimit,
        String configurationClass) {

    private static final String FILE_NAME = "services.txt";
    private static final Pattern NAMED_PORT = Pattern.compile("([a-z]+):(\\d{1,5})");
    /**
     * Matches the columns of a line. The column of other ports is {@code -}, or a comma-separated list of
     * {@code name:port}.
     */
    private static final Pattern LINE = Pattern.compile(
            "(?<name>[a-z]+(?:-[a-z]+)+)\\s+(?<image>[a-z-]+)\\s+(?<http>\\d{1,5})\\s+(?<actuator>\\d{1,5})"
                    + "\\s+(?<further>-|" + NAMED_PORT + "(?:," + NAMED_PORT
                    + ")*)\\s+(?<memory>\\d+Mi)\\s+(?<configuration>[\\w.]+)");

    /** Returns all services, in file order. */
    public static List<AionService> all() {
        try (InputStream in = AionService.class.getResourceAsStream(FILE_NAME)) {
            if (in == null) {
                throw new IllegalStateException("config/" + FILE_NAME + " is missing from this build of common-spring");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(AionService::parseLine)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the service with this name. */
    public static AionService named(String name) {
        return all().stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("config/" + FILE_NAME + " has no service " + name));
    }

    static AionService parseLine(String line) {
        Matcher columns = LINE.matcher(line.strip());
        if (!columns.matches()) {
            throw new IllegalArgumentException(
                    "config/" + FILE_NAME + ": each line must be 'service image http actuator further"
                            + " memory configuration', as the file's header explains."
                            + " Invalid line: "
                            + line);
        }
        Map<String, Integer> otherPorts = new TreeMap<>();
        Matcher port = NAMED_PORT.matcher(columns.group("further"));
        while (port.find()) {
            otherPorts.put(port.group(1), Integer.parseInt(port.group(2)));
        }
        return new AionService(
                columns.group("name"),
                columns.group("image"),
                Integer.parseInt(columns.group("http")),
                Integer.parseInt(columns.group("actuator")),
                otherPorts,
                columns.group("memory"),
                columns.group("configuration"));
    }
}
