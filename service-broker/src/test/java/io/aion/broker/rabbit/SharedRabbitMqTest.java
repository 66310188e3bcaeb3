package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.named.NamedQueueView;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.OwnRabbit;
import io.aion.messaging.BrokerAddress;
import io.aion.services.ServicesFile;
import io.aion.testing.Management;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests AION as one of several tenants of a company's RabbitMQ, where it may lack administrator rights and must not
 * touch other tenants' users or virtual hosts. One reconciler declares AION's own topology, and another the queues that
 * services.yml names.
 */
@OnRabbitMq
class SharedRabbitMqTest {

    private static final Map<String, String> ALL_PERMISSIONS = Map.of("configure", ".*", "write", ".*", "read", ".*");
    private static final ServicesFile OWN_QUEUE = NamedHosts.file("""
            microservices:
              a: {env: {QUEUE_ORIGIN: orders}}
              b: {env: {QUEUE_TO: orders}}
            """);
    private static final ServicesFile EMPTY = NamedHosts.file("microservices: {}");

    private final TestVirtualHost aionHost = TestBroker.get().newVirtualHost();
    private final NamedHosts hosts = new NamedHosts(aionHost);
    private final Management api = aionHost.broker().api();
    /** The name of the RabbitMQ user that AION creates for all its microservices. */
    private final String sharedUser = "aion-" + aionHost.name();

    @TempDir
    Path home;

    @AfterEach
    void close() {
        hosts.close();
        api.delete("/users/" + sharedUser);
        api.delete("/users/" + sharedUser + "-microservices");
        aionHost.close();
    }

    @Test
    void aPolicymakerOfOneVirtualHostRunsThePipeline() throws Exception {
        TestVirtualHost team = asUser(hosts.user("team"), "management,policymaker");
        try (TopologyReconciler topology = Owners.open(team, home);
                // The last two arguments: the virtual hosts of earlier revisions, and the leadership term.
                NamedQueuesReconciler named = NamedHosts.owner(team, home, Set::of, () -> 1)) {
            topology.setDesired(OWN_QUEUE);
            named.setDesired(OWN_QUEUE);
            await().until(() -> topology.status().inPlace());
            await().until(() ->
                    NamedHosts.view(named, aionHost.name(), "orders").state().equals("ok"));

            assertThat(topology.status().refused()).isEmpty();
            assertThat(topology.status().alarm()).isEmpty();
            // A policymaker can't create users or read the node's disk, so the microservices share AION's login.
            assertThat(topology.microserviceUrl()).contains(team.amqp());
            assertThat(topology.freeDiskBytes()).isEmpty();
            assertThat(named.observer.queuesConsumedByPrograms()).isEmpty();
            assertThat(api.get("/users").findValuesAsString("name")).doesNotContain(sharedUser);
            assertCanSendAndReceive(team.amqp());
        }
    }

    @Test
    void errorForInsufficientPermissionsNamesTheRequiredOnes() {
        try (TopologyReconciler topology = Owners.open(asUser(hosts.user("viewer"), "management"), home)) {
            topology.setDesired(OWN_QUEUE);
            await().untilAsserted(() -> assertThat(topology.status().trouble())
                    .contains("needs the tag policymaker and all permissions in the virtual host " + aionHost.name()));
        }
    }

    @Test
    void aForeignUserWithTheNameOfTheMicroservicesUserStaysUnchanged() throws Exception {
        api.put("/users/" + sharedUser, Map.of("password", "given", "tags", ""));
        api.put("/permissions/" + aionHost.name() + "/" + sharedUser, ALL_PERMISSIONS);
        assertUsesFallbackUserName(aionHost);
    }

    @Test
    void aionDoesNotLockOutItsOwnUser() throws Exception {
        // AION itself logs in with the name that it would give to its microservices' user.
        assertUsesFallbackUserName(asUser(sharedUser, "administrator"));
    }

    @Test
    void aionRecognizesItsUserAfterTheLossOfItsHomeFolder(@TempDir Path newHome) {
        for (Path folder : new Path[] {home, newHome}) {
            try (TopologyReconciler topology = Owners.open(aionHost, folder)) {
                await().until(() -> topology.microserviceUrl().isPresent());
                assertThat(topology.microserviceUrl().orElseThrow()).startsWith("amqp://" + sharedUser + ":");
            }
        }
    }

    @Test
    void aVirtualHostIsListedOnlyByTheAionWhoseFileHasNamedIt(@TempDir Path otherHome) throws Exception {
        String host = hosts.host("payroll");
        String user = hosts.user("clerk");
        String yaml = """
                microservices:
                  a: {env: {RABBITMQ_URL: "amqp://%s:%s@rabbitmq/%s", QUEUE_ORIGIN: wages}}
                """;
        try (NamedQueuesReconciler first = NamedHosts.owner(aionHost, home, Set::of, () -> 1)) {
            first.setDesired(NamedHosts.file(yaml.formatted(user, "password", host)));
            await().until(() -> first.deadLetterHosts().contains(host));
        }
        // The same AION remembers the virtual host after a restart with an empty file.
        try (NamedQueuesReconciler restarted = NamedHosts.owner(aionHost, home, Set::of, () -> 1)) {
            restarted.setDesired(EMPTY);
            assertThat(NamedHosts.view(restarted, host, "wages").state()).isEqualTo("unused");
        }

        // Another AION, with its own home folder, neither lists it nor gives itself access.
        TestVirtualHost other = asUser(hosts.user("other"), "administrator");
        try (NamedQueuesReconciler stranger = NamedHosts.owner(other, otherHome, Set::of, () -> 1)) {
            stranger.setDesired(OWN_QUEUE);
            await().until(() ->
                    NamedHosts.view(stranger, aionHost.name(), "orders").state().equals("ok"));
            assertThat(stranger.queues())
                    .extracting(NamedQueueView::virtualHost)
                    .containsOnly(aionHost.name());
            assertThat(api.get("/vhosts/" + host + "/permissions").findValuesAsString("user"))
                    .doesNotContain(hosts.user("other"));
        }

        // After an upgrade, the home folder has no such record, but an old services.yml names the virtual host.
        Set<String> inRevision = NamedTopology.virtualHostsNamedIn(
                NamedHosts.file(yaml.formatted(user, "${secret:lost}", host)),
                new OwnRabbit("localhost", aionHost.name(), sharedUser));
        try (NamedQueuesReconciler upgraded = NamedHosts.owner(aionHost, otherHome, () -> inRevision, () -> 0)) {
            upgraded.setDesired(EMPTY);
            assertThat(NamedHosts.view(upgraded, host, "wages").state()).isEqualTo("unused");
        }
    }

    /** Checks that AION creates its microservices' user under a fallback name, and leaves the existing user alone. */
    private void assertUsesFallbackUserName(TestVirtualHost login) throws Exception {
        JsonNode user = api.get("/users/" + sharedUser);
        JsonNode permissions = api.get("/users/" + sharedUser + "/permissions");
        try (TopologyReconciler topology = Owners.open(login, home);
                NamedQueuesReconciler named = NamedHosts.owner(login, home, Set::of, () -> 1)) {
            topology.setDesired(OWN_QUEUE);
            await().until(() -> topology.status().inPlace());
            named.setDesired(OWN_QUEUE);
            await().until(() ->
                    NamedHosts.view(named, aionHost.name(), "orders").state().equals("ok"));

            String url = topology.microserviceUrl().orElseThrow();
            assertThat(url).startsWith("amqp://" + sharedUser + "-microservices:");
            assertCanSendAndReceive(url);
            assertThat(api.get("/users/" + sharedUser)).isEqualTo(user);
            assertThat(api.get("/users/" + sharedUser + "/permissions")).isEqualTo(permissions);
        }
    }

    private void assertCanSendAndReceive(String url) throws Exception {
        String[] login = URI.create(url).getUserInfo().split(":");
        try (NamedHosts.Client client = hosts.client(login[0], login[1], new BrokerAddress(url).virtualHost())) {
            client.consume("orders");
            client.publish("orders", "{\"n\":1}");
            assertThat(client.take(true)).isEqualTo("{\"n\":1}");
        }
    }

    /** Creates a user with all permissions in the test's virtual host, and returns its addresses. */
    private TestVirtualHost asUser(String user, String tags) {
        api.put("/users/" + user, Map.of("password", "given", "tags", tags));
        api.put("/permissions/" + aionHost.name() + "/" + user, ALL_PERMISSIONS);
        return new TestVirtualHost(
                aionHost.broker(),
                aionHost.name(),
                aionHost.amqp().replaceFirst("//.*@", "//" + user + ":given@"),
                aionHost.management().replaceFirst("//.*@", "//" + user + ":given@"));
    }
}
