package io.aion.broker.rabbit;

import io.aion.broker.named.OwnRabbit;
import io.aion.broker.named.UserAccess;
import io.aion.broker.named.UserPermissions;
import io.aion.spring.AtomicFile;
import io.aion.spring.RandomText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Maintains the RabbitMQ user that the microservices of one virtual host share. The user may publish and consume, but
 * not declare. Its password is stored in AION's home, in a file that only the owner can read. If someone else's
 * user has the name already, AION leaves that user alone and takes a second name.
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
        String password = loadOrCreatePassword();
        String name = chooseName(password);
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

    /** Returns the AMQP URL of AION's own user, for microservices on a RabbitMQ on which AION may not create users. */
    String urlOfOwnUser() {
        return address.urlForOwnUser(amqpHostAndPort);
    }

    /** Returns the preferred name of the user for a virtual host. */
    static String name(String virtualHost) {
        return "aion-" + (virtualHost.equals("/") ? "default" : virtualHost);
    }

    private String chooseName(String password) throws IOException, InterruptedException {
        List<String> names = OwnRabbit.sharedUserNames(name(address.virtualHost()));
        for (String name : names) {
            Optional<JsonNode> existing = api.find("/users/" + ManagementApi.encodeSegment(name));
            if (!name.equals(address.user()) && (existing.isEmpty() || wasCreatedByAion(existing.get(), password))) {
                return name;
            }
        }
        throw new ManagementRefusedException(
                "AION cannot create the RabbitMQ user for microservices, because the users "
                        + String.join(" and ", names)
                        + " exist and AION did not create them. Delete one of these users in RabbitMQ");
    }

    /**
     * Recognizes AION's user by its password. After the loss of the password file, it is recognized by having no tags
     * and exactly the permissions that AION grants.
     */
    private boolean wasCreatedByAion(JsonNode node, String password) throws IOException, InterruptedException {
        ManagementUser user = ManagementUser.parse(node);
        String permissionsPath = PermissionsResource.path(new UserAccess(user.name(), address.virtualHost()));
        return NamedQueueObserver.parsePassword(node).matches(password)
                || (user.tags().isEmpty()
                        && PermissionsResource.read(api, permissionsPath)
                                .filter(UserPermissions::isForMicroservices)
                                .isPresent());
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
        String password = RandomText.hex(PASSWORD_BYTES);
        AtomicFile.secret(passwordFile.toAbsolutePath()).write(password + "\n");
        return password;
    }
}
