package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Microservice.Network;
import io.aion.services.Microservice.Next;
import io.aion.services.Microservice.Order;
import io.aion.services.Microservice.Pattern;
import io.aion.services.Microservice.Port;
import io.aion.services.Microservice.Position;
import io.aion.services.Microservice.Resources;
import io.aion.services.Microservice.VolumeMount;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests how the keys of services.yml map to the {@code Microservice} record, including every default. "The original" is
 * aion-core, AION's predecessor.
 */
class ModelTest {

    @Test
    void omittedKeysGetTheirDefaults() {
        assertThat(serviceA("microservices:\n  a:\n"))
                .isEqualTo(new Microservice(
                        "a", // name
                        List.of(), // command
                        false, // fromFolder
                        false, // startup
                        false, // always
                        1, // scale
                        false, // multiple
                        1, // minInstances
                        4, // maxInstances
                        Optional.empty(), // interval
                        Optional.empty(), // stopTimeout
                        Map.of(), // env
                        Map.of(), // nextService
                        List.of(), // ports
                        Network.CLUSTER_IP,
                        "latest", // tag
                        Position.RUNTIME,
                        "a", // directoryPath
                        List.of(), // volumeMountPathList
                        false, // privileged
                        "default", // serviceAccount
                        false, // withoutKanban
                        "", // targetNode
                        new Resources(Map.of(), Map.of()),
                        "", // runtimeClass
                        0, // gpu
                        List.of(), // supplementalGroups
                        Order.NORMAL,
                        false, // fast
                        false, // inMemory
                        Optional.empty(), // cycle
                        false, // traced
                        "", // renamedFrom
                        false, // dropsOldest
                        Optional.empty(), // personalData
                        Optional.empty(), // readyMade
                        2)); // line in the file
    }

    /** The input is the sample file "every-key" in {@code src/test/resources/services/right}. */
    @Test
    void everyKeyIsReadIntoTheModel() {
        Microservice all = file(new String(
                        SampleFiles.in("right").stream()
                                .filter(sample -> sample.name().contains("every-key"))
                                .findFirst()
                                .orElseThrow()
                                .content(),
                        StandardCharsets.UTF_8))
                .microservice("sensor")
                .orElseThrow();
        assertThat(all)
                .isEqualTo(new Microservice(
                        "sensor", // name
                        List.of("python3", "-u", "main.py"), // command
                        false, // fromFolder
                        true, // startup
                        true, // always
                        2, // scale
                        false, // multiple
                        1, // minInstances
                        4, // maxInstances
                        Optional.empty(), // interval
                        Optional.of(Duration.ofMinutes(2)), // stopTimeout
                        Map.of("LEVEL", "debug"), // env
                        Map.of(
                                "default", List.of(new Next("watch", Pattern.SAME, "")),
                                "far", List.of(new Next("watch", Pattern.FIRST, "device-002", true))),
                        List.of(new Port("web", "TCP", 8080, 0)),
                        Network.CLUSTER_IP,
                        "1.2", // tag
                        Position.RUNTIME,
                        "sensors/one", // directoryPath
                        List.of(
                                new VolumeMount("/dev", "/dev", ""),
                                new VolumeMount("/data", "/var/lib/aion/Data/shared", "Bidirectional")),
                        true, // privileged
                        "controller", // serviceAccount
                        false, // withoutKanban
                        "", // targetNode
                        new Resources(Map.of("memory", "64Mi", "cpu", "100m"), Map.of("memory", "128Mi", "cpu", "1")),
                        "nvidia", // runtimeClass
                        1, // gpu
                        List.of(104L), // supplementalGroups
                        Order.STRICT,
                        true, // fast
                        true, // inMemory
                        Optional.of(new Cycle(2_500, 99.9)), // microseconds, percent on time
                        false, // traced
                        "probe", // renamedFrom
                        true, // dropsOldest
                        Optional.of(new PersonalData(
                                Optional.of(Duration.ofHours(12)), List.of("frames", "day/raw"), List.of("person.id"))),
                        Optional.empty(), // readyMade
                        16)); // line in the file
    }

    @Test
    void rateIsInBytesPerSecond() {
        assertThat(file("devices: {a: {maxRate: 1.5M}, b: {}}\nmicroservices: {s: {}}")
                        .devices()
                        .values())
                .extracting(Device::maxRate)
                .containsExactly(1_500_000L, 0L);
    }

    @Test
    void environmentIsTakenAsItIsWritten() {
        Microservice a =
                serviceA("microservices: {a: {env: {V: 1.10, O: 0755, B: yes, Q: \"no\", N: , D: 2024-01-01}}}");
        assertThat(a.env())
                .isEqualTo(Map.of("V", "1.10", "O", "0755", "B", "yes", "Q", "no", "N", "", "D", "2024-01-01"));
    }

    @Test
    void numberFormatsOfTheOriginalAionAreAccepted() {
        assertThat(serviceA("microservices: {a: {interval: 1e3}}").interval()).contains(Duration.ofSeconds(1));
        assertThat(serviceA("microservices: {a: {interval: 60_000}}").interval())
                .contains(Duration.ofMinutes(1));
        assertThat(serviceA("microservices: {a: {interval: 0x3E8}}").interval()).contains(Duration.ofSeconds(1));
        assertThat(serviceA("microservices: {a: {scale: 2.0}}").scale()).isEqualTo(2);
        // A leading zero means octal.
        assertThat(serviceA("microservices: {a: {scale: 010}}").scale()).isEqualTo(8);
    }

    @Test
    void explicitKeysOverrideMergedKeys() {
        Microservice b = file("""
                microservices:
                  a: &a {scale: 2, always: yes, env: &env {X: 1, Y: 2}}
                  b:
                    <<: *a
                    scale: 3
                    env: {<<: *env, Y: 3}
                """).microservice("b").orElseThrow();
        assertThat(b.scale()).isEqualTo(3);
        assertThat(b.always()).isTrue();
        assertThat(b.env()).isEqualTo(Map.of("X", "1", "Y", "3"));
    }

    @Test
    void aTargetOnThisDeviceIsALocalOne() {
        Microservice a =
                file("deviceName: me\nmicroservices: {a: {nextService: {default: [{name: b, device: me}]}}, b: }")
                        .microservice("a")
                        .orElseThrow();
        assertThat(a.nextService()).isEqualTo(Map.of("default", List.of(new Next("b", Pattern.SAME, ""))));
    }

    @Test
    void unknownServiceNameGetsASuggestion() {
        ServicesFile file = ServicesParser.parse(
                        "microservices: {camera: {}, store: {scale: 2}}".getBytes(StandardCharsets.UTF_8), "f")
                .file()
                .orElseThrow();
        assertThat(file.suggestionFor("Camrea")).isEqualTo(" (did you mean camera?)");
        assertThat(file.suggestionFor("store-002")).isEqualTo(" (it is number 2 of store)");
        assertThat(file.suggestionFor("report")).isEmpty();
    }

    /** A program may name its own RabbitMQ queues in environment variables, instead of using AION's routing. */
    @Test
    void namedQueuesAreReadFromTheEnvironment() {
        Microservice a = serviceA("""
                microservices:
                  a:
                    env:
                      RABBITMQ_URL: amqp://u:p@rabbitmq:5672/vision%2Fone
                      QUEUE_FROM: in
                      QUEUE_TO: out
                      QUEUE_TO_LOG: log
                      QUEUE_TOWER: no
                """);
        NamedQueues queues = NamedQueues.of(a).orElseThrow();
        assertThat(queues.virtualHost()).contains("vision/one");
        assertThat(queues.workQueue()).contains("in");
        // An output variable is QUEUE_TO or starts with QUEUE_TO_, so QUEUE_TOWER is none.
        assertThat(queues.outputQueues()).containsExactly("out", "log");
        assertThat(queues.toString()).doesNotContain("u:p");
        // An empty variable names no queue.
        assertThat(NamedQueues.of(serviceA("microservices: {a: {env: {QUEUE_ORIGIN: ''}}}")))
                .isEmpty();
        assertThat(NamedQueues.virtualHost("amqp://h")).contains("/");
        // The virtual host is unknown for another scheme, and for a URL with an unresolved secret.
        assertThat(NamedQueues.virtualHost("http://h/x")).isEmpty();
        assertThat(NamedQueues.virtualHost("amqp://${secret:x}@h/x")).isEmpty();
    }

    private static Microservice serviceA(String text) {
        return file(text).microservice("a").orElseThrow();
    }

    private static ServicesFile file(String text) {
        ParsedServices parsed = ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "f");
        return parsed.file().orElseThrow(() -> new AssertionError(parsed.faults()));
    }
}
