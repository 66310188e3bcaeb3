package io.aion.broker.named;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.named.ObservedNamedTopology.ObservedHost;
import io.aion.broker.topology.Files;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests how AION derives RabbitMQ queues, users and virtual hosts from the environment variables in services.yml, and
 * plans to create them. {@code QUEUE_ORIGIN} and {@code QUEUE_FROM} name a microservice's input queue, and
 * {@code QUEUE_TO*} its outputs. A {@code QueueId} is a virtual host ("aion" by default) and a queue name.
 */
class NamedTopologyTest {

    @Test
    void derivesQueuesUsersAndVirtualHostsFromTheEnvironment() {
        NamedTopology topology = NamedFiles.topology("""
                microservices:
                  a:
                    env: {RABBITMQ_URL: 'amqp://us%40er:p%2Fw@rabbitmq:5672/v', QUEUE_ORIGIN: in, QUEUE_TO: mid, QUEUE_TO_LOG: log}
                  b:
                    scale: 2
                    env: {RABBITMQ_URL: 'amqps://us%40er:p%2Fw@LocalHost/v', QUEUE_FROM: mid, QUEUE_TO: 'out-$(MS_NUMBER)'}
                  c:
                    env: {QUEUE_ORIGIN: own-queue}
                """);
        assertThat(topology.queues().keySet())
                .containsExactly(
                        new QueueId("aion", "own-queue"),
                        new QueueId("v", "in"),
                        new QueueId("v", "log"),
                        new QueueId("v", "mid"),
                        new QueueId("v", "out-1"),
                        new QueueId("v", "out-2"));
        QueueUsers edge = Objects.requireNonNull(topology.queues().get(new QueueId("v", "mid")));
        assertThat(edge.writers()).containsExactly("a");
        assertThat(edge.readers()).containsExactly("b");
        assertThat(topology.passwords()).containsExactly(Map.entry("us@er", "p/w"));
        assertThat(topology.access()).containsExactly(new UserAccess("us@er", "v"));
        // "c" has no URL, so it reads with AION's default user.
        assertThat(topology.defaultUserInputs()).containsExactly("own-queue");
        assertThat(topology.toString()).doesNotContain("p/w");
    }

    @Test
    void remoteOrUnresolvableQueuesAreReportedAndNotCreated() {
        NamedTopology topology = NamedFiles.topology("""
                microservices:
                  far:
                    env: {RABBITMQ_URL: 'amqp://u:pw@my_cloud:5672/v', QUEUE_TO: there}
                  locked:
                    env: {RABBITMQ_URL: 'amqp://u:${secret:x}@rabbitmq/v', QUEUE_TO: secret-queue}
                  broken:
                    env: {RABBITMQ_URL: 'amqp://u:p w@rabbitmq/v', QUEUE_TO: broken-queue}
                  silent:
                    env: {RABBITMQ_URL: 'amqp://anna@rabbitmq/v', QUEUE_ORIGIN: q}
                """);
        // Skipped: a remote host, a missing secret, and a URL with a space. "silent" only lacks a password.
        assertThat(topology.skippedQueues())
                .extracting(skipped -> skipped.id().name())
                .containsExactly("there", "secret-queue", "broken-queue");
        assertThat(topology.skippedQueues()).extracting(SkippedQueue::elsewhere).containsExactly(true, false, false);
        assertThat(topology.skippedQueues().getFirst().reason()).contains("my_cloud");
        assertThat(topology.skippedQueues().get(1).reason()).isEqualTo("the secret x is not there");
        assertThat(topology.userErrors()).containsOnlyKeys("anna");
        assertThat(NamedQueuePlan.plan(topology, EMPTY_RABBIT, Files.LIMITS, Optional.empty())
                        .conflicts())
                .containsEntry(new QueueId("v", "q"), "the RABBITMQ_URL of silent has no password for 'anna'");
    }

    private static final ObservedNamedTopology EMPTY_RABBIT =
            new ObservedNamedTopology("admin", "admin", Set.of(), Map.of(), Map.of(), Map.of());

    @Test
    void localRabbitMqIsRecognisedByAnyOfItsHostNames() {
        // The host, virtual host and user of the RabbitMQ that AION uses.
        OwnRabbit local = new OwnRabbit("localhost", "aion", "u");
        assertThat(List.of("rabbitmq", "RabbitMQ", "localhost", "127.0.0.1", "127.3.2.1", "[::1]"))
                .allMatch(local::matchesHost);
        assertThat(List.of("rabbitmq.example.com", "10.0.0.1", "cloud")).noneMatch(local::matchesHost);
        OwnRabbit far = new OwnRabbit("broker.lan", "aion", "u");
        assertThat(List.of("rabbitmq", "BROKER.lan")).allMatch(far::matchesHost);
        assertThat(List.of("localhost", "127.0.0.1")).noneMatch(far::matchesHost);
    }

    @Test
    void userWithConflictingPasswordsIsNotCreated() {
        NamedTopology topology = NamedFiles.topology("""
                microservices:
                  a:
                    env: {RABBITMQ_URL: 'amqp://anna:one@rabbitmq/v', QUEUE_ORIGIN: q}
                  b:
                    env: {RABBITMQ_URL: 'amqp://anna:two@rabbitmq/v', QUEUE_TO: q}
                """);
        NamedQueuePlan plan = NamedQueuePlan.plan(topology, EMPTY_RABBIT, Files.LIMITS, Optional.empty());
        assertThat(plan.actions()).noneMatch(action -> action instanceof NamedQueueAction.MakeUser);
        assertThat(plan.conflicts().get(new QueueId("v", "q")))
                .contains("different passwords")
                .doesNotContain("one'");
    }

    @Test
    void userWithAnotherPasswordOrMissingPermissionsIsReportedAndLeftUnchanged() throws Exception {
        NamedTopology topology = NamedFiles.topology("""
                microservices:
                  a:
                    env: {RABBITMQ_URL: 'amqp://anna:pw@rabbitmq/v', QUEUE_ORIGIN: q}
                """);
        // RabbitMQ stores a password as Base64 of the salt followed by SHA-256(salt + password).
        byte[] salt = {1, 2, 3, 4};
        for (String password : List.of("pw", "other")) {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            sha.update(salt);
            byte[] digest = sha.digest(password.getBytes(StandardCharsets.UTF_8));
            byte[] hash = java.util.Arrays.copyOf(salt, salt.length + digest.length);
            System.arraycopy(digest, 0, hash, salt.length, digest.length);
            StoredPassword account =
                    new StoredPassword(Base64.getEncoder().encodeToString(hash), "rabbit_password_hashing_sha256");
            NamedQueuePlan plan = NamedQueuePlan.plan(
                    topology, observedWithUser(account, UserPermissions.PROGRAM_USER), Files.LIMITS, Optional.empty());
            assertThat(plan.conflicts().containsKey(new QueueId("v", "q"))).isEqualTo(password.equals("other"));
            assertThat(plan.actions()).noneMatch(action -> action instanceof NamedQueueAction.MakeUser);
        }
        NamedQueuePlan plan = NamedQueuePlan.plan(
                topology,
                // The permission patterns are: configure, write, read.
                observedWithUser(new StoredPassword("", ""), new UserPermissions("", ".*", "^other$")),
                Files.LIMITS,
                Optional.empty());
        assertThat(plan.conflicts().get(new QueueId("v", "q")))
                .contains("lacks the permission in the virtual host 'v' to read this queue");
        assertThat(plan.actions())
                .noneMatch(action -> action instanceof NamedQueueAction.SetPermissions permit
                        && permit.access().user().equals("anna"));
    }

    private static ObservedNamedTopology observedWithUser(StoredPassword account, UserPermissions rights) {
        return new ObservedNamedTopology(
                "admin",
                "admin",
                Set.of("v"),
                Map.of("anna", account),
                Map.of(
                        new UserAccess("anna", "v"),
                        rights,
                        new UserAccess("admin", "v"),
                        UserPermissions.MANAGEMENT_USER),
                Map.of("v", ObservedHost.EMPTY));
    }

    @Test
    void queueNamesRoundTripThroughAPattern() {
        Set<String> names = new TreeSet<>(Set.of("a.b", "a|b", "a\\", "(x)", "ä", "plain", "^$", "%2E"));
        assertThat(QueueNamePattern.parse(QueueNamePattern.of(names))).isEqualTo(names);
        assertThat(names).allMatch(name -> name.matches(QueueNamePattern.of(names)));
        assertThat("aXb").doesNotMatch(QueueNamePattern.of(names));
        // A pattern that AION has not generated yields no names.
        assertThat(QueueNamePattern.parse(".*")).isEmpty();
        assertThat(QueueNamePattern.parse("^(.*)$")).isEmpty();
        assertThat(QueueNamePattern.parse("")).isEmpty();
    }

    /** The pattern of one RabbitMQ policy lists all the queues, and its length is limited. */
    @Test
    void queuesThatDoNotFitIntoThePolicyAreReportedAndTheRestAreCreated() {
        StringBuilder yaml =
                new StringBuilder("microservices:\n  a:\n    env:\n      RABBITMQ_URL: amqp://u:p@rabbitmq/v\n");
        for (int i = 0; i < 200; i++) {
            yaml.append("      QUEUE_TO_")
                    .append(i)
                    .append(": ")
                    .append("x".repeat(190))
                    .append(i)
                    .append('\n');
        }
        NamedQueuePlan plan =
                NamedQueuePlan.plan(NamedFiles.topology(yaml.toString()), EMPTY_RABBIT, Files.LIMITS, Optional.empty());
        assertThat(plan.conflicts()).isNotEmpty();
        assertThat(plan.conflicts().size()
                        + plan.actions().stream()
                                .filter(action -> action instanceof NamedQueueAction.MakeQueue)
                                .count())
                .isEqualTo(201); // the 200 queues, and the dead-letter queue
        assertThat(plan.conflicts().values()).allMatch(why -> why.contains("too many queues"));
    }
}
