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

/**
 * Tests the search for the stored revision of services.yml in which a microservice had given routes, which a
 * fingerprint (hash) identifies.
 */
class PreviousFilesTest {

    @TempDir
    Path revisions;

    private int count;

    @Test
    void findsTheNewestRevisionWithTheRoutesThatRabbitMqHas() throws IOException {
        // The first two revisions have the same routes.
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

    /** Stores the next revision, in which {@code scanner} runs this command and sends to this receiver. */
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
