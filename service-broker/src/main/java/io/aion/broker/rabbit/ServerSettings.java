package io.aion.broker.rabbit;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Compares the settings of the running RabbitMQ with those that AION ships. */
final class ServerSettings {

    private static final Set<String> REQUIRED_PLUGINS = new TreeSet<>(Set.of("rabbitmq_management", "rabbitmq_stream"));
    /**
     * The free-disk limit and the memory limit that AION ships, in bytes. Each is accepted in decimal units (GB, MB)
     * and in binary units (GiB, MiB).
     */
    private static final long DISK_FREE_LIMIT_DECIMAL = 1_000_000_000L;

    private static final long DISK_FREE_LIMIT_BINARY = 1L << 30;
    private static final long MEMORY_LIMIT_DECIMAL = 400_000_000L;
    private static final long MEMORY_LIMIT_BINARY = 400L << 20;
    /** RabbitMQ 3.10, as major * 1000 + minor. */
    private static final int MIN_VERSION = 3010;
    /** The settings that the management API does not expose in any version from 3.10 to 4.3. */
    static final List<String> UNCHECKABLE_SETTINGS = List.of(
            "consumer timeout: RabbitMQ's management API does not report it. Run 'rabbitmqctl environment'"
                    + " and check that consumer_timeout is 604800000 (7 days)",
            "size of the write-ahead log: RabbitMQ's management API does not report it. Run 'rabbitmqctl"
                    + " environment' and check that wal_max_size_bytes in the section 'ra' is 16777216 (16 MB)");

    private ServerSettings() {}

    /**
     * The server settings from the management API.
     *
     * @param version the version, such as {@code 3.10.8}
     * @param plugins the enabled plugins; empty in the first seconds after RabbitMQ starts
     * @param diskFreeLimit the free disk space in bytes below which publishers are blocked; 0 if unknown
     * @param memoryLimit the memory use in bytes above which publishers are blocked; 0 if unknown
     */
    record ActualSettings(String version, Set<String> plugins, long diskFreeLimit, long memoryLimit) {}

    /** Returns one sentence for each setting that differs. */
    static List<String> differences(ActualSettings actual) {
        List<String> differences = new ArrayList<>();
        if (versionNumber(actual.version()) < MIN_VERSION) {
            differences.add(
                    "RabbitMQ " + actual.version()
                            + " is older than 3.10 and lacks message TTL for quorum queues, which AION needs for its forwarding queues (to.<service>.<NNN>)");
        }
        // Skip the check while RabbitMQ reports no plugins at all.
        for (String plugin : actual.plugins().isEmpty() ? Set.<String>of() : REQUIRED_PLUGINS) {
            if (!actual.plugins().contains(plugin)) {
                differences.add("plugin " + plugin + " is not enabled; run: rabbitmq-plugins enable " + plugin);
            }
        }
        if (actual.diskFreeLimit() > 0
                && actual.diskFreeLimit() != DISK_FREE_LIMIT_DECIMAL
                && actual.diskFreeLimit() != DISK_FREE_LIMIT_BINARY) {
            differences.add("free-disk limit is " + actual.diskFreeLimit()
                    + " bytes, not 1 GB; set disk_free_limit.absolute = 1GB");
        }
        if (actual.memoryLimit() > 0
                && actual.memoryLimit() != MEMORY_LIMIT_DECIMAL
                && actual.memoryLimit() != MEMORY_LIMIT_BINARY) {
            differences.add("memory limit is " + actual.memoryLimit()
                    + " bytes, not 400 MB; set vm_memory_high_watermark.absolute = 400MB");
        }
        return differences;
    }

    private static int versionNumber(String version) {
        String[] parts = version.split("[^0-9]+");
        if (parts.length == 0) {
            return MIN_VERSION; // don't warn about a version that can't be parsed
        }
        try {
            return Integer.parseInt(parts[0]) * 1000 + (parts.length > 1 ? Integer.parseInt(parts[1]) : 0);
        } catch (NumberFormatException e) {
            return MIN_VERSION;
        }
    }
}
