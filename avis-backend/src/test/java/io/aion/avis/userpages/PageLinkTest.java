package io.aion.avis.userpages;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.userpages.PagesController.PageLink;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests the links to the web pages that services.yml defines. An empty host means the host of the operator UI. */
class PageLinkTest {

    private final ServicesFile file = ServicesParser.parse("""
            microservices:
              oven: {command: [oven]}
            pages:
              hall: {port: 8100, nodePort: 30810, access: open, show: [{value: oven.heat}]}
              office: {port: 8101, access: open, show: [{value: oven.heat}]}
            """.getBytes(StandardCharsets.UTF_8), "services.yml")
            .file()
            .orElseThrow();

    @Test
    void usesTheNodePortOnlyOnKubernetes() {
        assertLinks("", "", 8100);
        assertLinks("192.0.2.7", "192.0.2.7", 30810);
        assertLinks("2001:db8::7", "[2001:db8::7]", 30810);
    }

    /**
     * Asserts the host and port of "hall", given the Kubernetes node's address (empty outside Kubernetes). The link to
     * "office", which has no node port, never changes.
     */
    private void assertLinks(String node, String host, int port) {
        assertThat(file.pages().values())
                .map(page -> PageLink.of(page, node))
                .containsExactly(new PageLink("hall", "http", host, port), new PageLink("office", "http", "", 8101));
    }
}
