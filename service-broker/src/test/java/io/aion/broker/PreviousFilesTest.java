package io.aion.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.routes.InstanceRoutes;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreviousFilesTest {

    @TempDir
    Path revisions;

    private int count;

    @Test
    void findsTheNewestRevisionWithTheRoutesThatRabbitMqHas() throws IOException {
        storeRevision("first", "mes");
        ServicesFile second = storeRevision("second", "mes");
        storeRevision("third", "erp");
        String routes = InstanceRoutes.of(second)
                .fingerprint(second.microservice("scanner").orElseThrow());
        PreviousFiles files = new PreviousFiles(revisions);

        assertThat(files.withRoutes("scanner", routes).flatMap(file -> file.microservice("scanner")))
                .isEqualTo(second.microservice("scanner"));
        assertThat(files.withRoutes("camera", routes)).isEmpty();
    }

    private ServicesFile storeRevision(String command, String receiver) throws IOException {
        Path file = Files.writeString(
                revisions.resolve("20250302T%09dZ-000000000000.yml".formatted(++count)),
                """
                microservices:
                  scanner: {command: [%s], nextService: {default: [{name: %s}]}}
                  mes: {command: [mes]}
                  erp: {command: [erp]}
                """.formatted(command, receiver));
        return ServicesParser.parseAccepted(Files.readAllBytes(file), "services.yml")
                .file()
                .orElseThrow();
    }
}
