package io.aion.broker.rabbit;

import io.aion.broker.named.UserAccess;
import io.aion.broker.named.UserPermissions;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Maintains the RabbitMQ user that the microservices of one virtual host share. The user may publish and consume, but
 * not declare. Its password is stored in AION's home, in a file that only the owner can read.
 */
final class MicroserviceUser {

    private static final int PASSWORD_BYTES = 24;
    private final ManagementApi api;
    private final VirtualHostAddress address;
    private final Path passwordFile;
    private final String amqpHostAndPort;

    /**
     * Creates an instance. Nothing changes on RabbitMQ before {@link #createOrUpdate}.
     *
     * @param amqpHostAndPort the {@code host:port} at which microservices reach RabbitMQ, or empty to use the same as the
     *     service broker
     */
    MicroserviceUser(ManagementApi api, VirtualHostAddress address, Path passwordFile, String amqpHostAndPort) {
        this.api = api;
        this.address = address;
        this.passwordFile = passwordFile;
        this.amqpHostAndPort = amqpHostAndPort;
    }

    /**
     * Creates the user or resets its password, and returns its AMQP URL. Also resets missing or customized permissions.
     */
    String createOrUpdate() throws IOException, InterruptedException {
        String name = name(address.virtualHost());
        String password = loadOrCreatePassword();
        api.put("/users/" + ManagementApi.encodeSegment(name), Map.of("password", password, "tags", ""));
        String permissionsPath = PermissionsResource.path(new UserAccess(name, address.virtualHost()));
        // Keep the permissions if they are AION's. NamedQueuesReconciler may have added read access to queues that
        // services.yml names, and a reset would remove that access.
        if (!PermissionsResource.read(api, permissionsPath)
                .filter(UserPermissions::isForMicroservices)
                .isPresent()) {
            api.put(permissionsPath, PermissionsResource.toBody(UserPermissions.ofMicroservices(List.of())));
        }
        return address.urlForUser(name, password, amqpHostAndPort);
    }

    /** Returns the name of the user for a virtual host. */
    static String name(String virtualHost) {
        return "aion-" + (virtualHost.equals("/") ? "default" : virtualHost);
    }

    /** Returns the stored password, which running microservices still use, or generates one. */
    private String loadOrCreatePassword() throws IOException {
        // A power cut during the first write may leave only NUL bytes, which trim() removes. No microservice has
        // received the lost password, so it is safe to generate a new one.
        String stored =
                Files.exists(passwordFile) ? Files.readString(passwordFile).trim() : "";
        if (!stored.isEmpty()) {
            return stored;
        }
        byte[] randomBytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(randomBytes);
        String password = HexFormat.of().formatHex(randomBytes);
        AtomicFile.secret(passwordFile.toAbsolutePath()).write(password + "\n");
        return password;
    }
}
