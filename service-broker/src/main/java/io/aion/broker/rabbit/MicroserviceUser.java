package io.aion.broker.rabbit;

import io.aion.broker.named.Rights;
import io.aion.broker.named.UserAccess;
import io.aion.spring.OwnFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The RabbitMQ user of the microservices of one virtual host: publishes what they finish, consumes what waits for them,
 * configures nothing. Its password is in a file of this AION's home that only its owner reads.
 */
final class MicroserviceUser {

    private static final int PASSWORD_BYTES = 24;
    private final ManagementApi api;
    private final VirtualHostAddress address;
    private final Path passwordFile;
    private final String amqpAddr;

    /** @param amqpAddr {@code host:port} at which microservices reach RabbitMQ; empty: as the service broker does */
    MicroserviceUser(ManagementApi api, VirtualHostAddress address, Path passwordFile, String amqpAddr) {
        this.api = api;
        this.address = address;
        this.passwordFile = passwordFile;
        this.amqpAddr = amqpAddr;
    }

    /** Makes the user, or gives it this home's password and its rights again. Returns the address it uses. */
    String ensure() throws IOException, InterruptedException {
        String name = name(address.virtualHost());
        String password = password();
        api.put("/users/" + ManagementApi.segment(name), Map.of("password", password, "tags", ""));
        String path = Permissions.path(new UserAccess(name, address.virtualHost()));
        // Queues that the file names are added by who looks after those: here is not known which.
        if (!Permissions.read(api, path).filter(Rights::ofMicroservices).isPresent()) {
            api.put(path, Permissions.body(Rights.ofMicroservices(List.of())));
        }
        return address.forUser(name, password, amqpAddr);
    }

    /** What it is called. */
    static String name(String virtualHost) {
        return "aion-" + (virtualHost.equals("/") ? "default" : virtualHost);
    }

    /** That of an earlier start, since microservices that are still running use it. */
    private String password() throws IOException {
        // trim() also removes the zeros that a power cut may leave: a password that was never written is in use
        // nowhere.
        String known =
                Files.exists(passwordFile) ? Files.readString(passwordFile).trim() : "";
        if (!known.isEmpty()) {
            return known;
        }
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        OwnFile.secret(passwordFile.toAbsolutePath()).write(password + "\n");
        return password;
    }
}
