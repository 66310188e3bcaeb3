package io.aion.broker.rabbit;

import io.aion.broker.named.UserAccess;
import io.aion.broker.named.UserPermissions;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Accesses {@link UserPermissions} through RabbitMQ's management API: builds the paths and bodies, and parses the responses. */
final class PermissionsResource {

    private PermissionsResource() {}

    static String path(UserAccess access) {
        return "/permissions/" + ManagementApi.encodeSegment(access.virtualHost()) + "/"
                + ManagementApi.encodeSegment(access.user());
    }

    static Map<String, String> toBody(UserPermissions permissions) {
        return Map.of("configure", permissions.configure(), "write", permissions.write(), "read", permissions.read());
    }

    static UserPermissions parse(JsonNode node) {
        return new UserPermissions(
                node.path("configure").asString(""),
                node.path("write").asString(""),
                node.path("read").asString(""));
    }

    static Optional<UserPermissions> read(ManagementApi api, String path) throws IOException, InterruptedException {
        return api.find(path).map(PermissionsResource::parse);
    }
}
