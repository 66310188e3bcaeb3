package io.aion.broker.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads this pod's {@code hostAliases} from {@code /etc/hosts}. Microservice pods get the same aliases, so that they
 * find RabbitMQ and AION's gRPC gateway even while the master node and its cluster DNS are unreachable.
 */
public final class HostsFile {

    /** The line that Kubernetes writes above the aliases. */
    private static final String ALIASES_HEADER = "# Entries added by HostAliases.";

    private HostsFile() {}

    /** Returns the aliases by IP address, or an empty map if there are none. */
    public static Map<String, List<String>> readAliases(Path file) throws IOException {
        Map<String, List<String>> aliases = new LinkedHashMap<>();
        boolean isInAliasSection = false;
        for (String line : Files.readAllLines(file)) {
            if (line.strip().equals(ALIASES_HEADER)) {
                isInAliasSection = true;
            } else if (isInAliasSection && !line.isBlank() && !line.startsWith("#")) {
                String[] parts = line.strip().split("\\s+");
                aliases.computeIfAbsent(parts[0], address -> new ArrayList<>())
                        .addAll(Arrays.asList(parts).subList(1, parts.length));
            }
        }
        return aliases;
    }
}
