package io.aion.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.runtime.LaunchSettings;
import io.aion.broker.runtime.ProcessLaunch;
import io.aion.broker.runtime.ProcessLaunchResolver;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionProperties;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/**
 * Checks each environment variable that AION passes to a microservice.
 *
 * <p>In the services.yml below, {@code nextService} lists a microservice's receivers by routing key, and
 * {@code readyMade} selects a built-in connector, such as an ML model or an alarm.
 */
class AddressVariablesTest {

    private static final String FILE = """
            deviceName: cell-7
            devices: {far: {}}
            microservices:
              camera:
                command: [run]
                scale: 2
              bare:
                command: [run]
                withoutKanban: yes
              outbox:
                command: [run]
                nextService: {default: [{name: camera}], urgent: [{name: press, device: far}]}
              short:
                command: [run]
                nextService: {default: [{name: press, device: far}]}
                env: {AION_PAYLOAD_KEEP: 60}
              first:
                command: [run]
                readyMade: {model: {folder: m}}
                nextService: {default: [{name: last}]}
              warm: {readyMade: {alarm: {when: temp > 7, by: fridge}}, nextService: {default: [{name: scada}]}}
              scada: {command: [run], readyMade: {opcua-server: {listen: 4840}}}
              eyes:
                command: [run]
                readyMade: {model: {file: m.onnx}}
                nextService: {default: [{name: last}, {name: people}, {name: live}, {name: relay}]}
              live: {command: [run], readyMade: {browser: {listen: 8102}}}
              relay: {command: [run], readyMade: {browser: {listen: 8103, handOn: yes}}}
              people: {readyMade: {compute: {where: boxes}}, nextService: {default: [{name: zone}]}}
              zone: {readyMade: {alarm: {when: boxes}}}
              watched:
                command: [run]
                readyMade: {modbus: {host: plc, read: {a: "40001"}, deadband: 1}}
                nextService: {offline: [{name: last}], online: [{name: last}], default: [{name: beyond}]}
              beyond: {readyMade: {alarm: {limits: limits.csv}}}
              last:
                command: [run]
                readyMade: {model: {folder: m}}
            """;

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AION_HOME          | HOME
            DEVICE_NAME        | cell-7
            SERVICE_NAME       | camera
            MS_NUMBER          | 2
            MSNUMBER           | 2
            DEBUG              | false
            KANBAN_ADDR        | gateway:11010
            AION_KANBAN_URL    | http://gateway:11081
            AION_AMQP_URL      | amqp://ms:pw@broker/v
            AION_QUEUE         | before.camera.002
            AION_EXCHANGE      | after.camera
            RABBITMQ_URL       | amqp://ms:pw@broker/v
            QUEUE_ORIGIN       | before.camera.002
            QUEUE_FROM         | before.camera.002
            QUEUE_TO           | to.camera.002
            REDIS_HOST         | store
            REDIS_PORT         | 6380
            MONGO_URL          | mongodb://db:27018/log
            OTEL_SERVICE_NAME  | camera
            OTEL_RESOURCE_ATTRIBUTES    | site=9,service.namespace=aion,service.instance.id=camera-002
            OTEL_EXPORTER_OTLP_ENDPOINT | http://collector:4318
            OTEL_TRACES_SAMPLER         | always_on
            """)
    void everyVariableIsSet(String name, String value) {
        assertThat(environment("camera", 2, "http://collector:4318"))
                .containsEntry(name, value.replace("HOME", home.toString()));
    }

    @Test
    void variablesThatDoNotApplyAreOmitted() {
        // "bare" has no queue, there is no collector, and MINE is a variable of AION's own process.
        assertThat(environment("bare", 1, ""))
                .doesNotContainKeys("AION_QUEUE", "QUEUE_ORIGIN", "QUEUE_TO", "OTEL_EXPORTER_OTLP_ENDPOINT", "MINE");
    }

    @Test
    void payloadsForAnotherDeviceAreKeptForAWeekByDefault() {
        assertThat(environment("outbox", 1, "")).containsEntry("AION_PAYLOAD_KEEP", "604800");
        assertThat(environment("short", 1, "")).containsEntry("AION_PAYLOAD_KEEP", "60");
        assertThat(environment("camera", 1, "")).doesNotContainKey("AION_PAYLOAD_KEEP");
    }

    @Test
    void opcUaServerIsToldTheFieldThatDistinguishesAlarms() {
        // "scada" receives from the alarm "warm", which has "by: fridge".
        assertThat(environment("scada", 1, "")).containsEntry("AION_ALARMS_BY", "{\"warm\":\"fridge\"}");
    }

    @Test
    void modelIsToldWhenItHasNoReceiver() {
        assertThat(environment("last", 1, "")).containsEntry("AION_LAST_SERVICE", "true");
        assertThat(environment("first", 1, "")).doesNotContainKey("AION_LAST_SERVICE");
        assertThat(environment("camera", 1, "")).doesNotContainKey("AION_LAST_SERVICE");
    }

    /** {@code eyes} has four receivers (readers), and one of them leads to the alarm {@code zone}. */
    @Test
    void modelIsToldItsReaderCountAndWhetherAnAlarmNeedsASnapshot() {
        assertThat(environment("eyes", 1, ""))
                .containsEntry("AION_READERS", "{\"default\":4}")
                .containsEntry("AION_SEND_SNAPSHOT", "true");
        assertThat(environment("first", 1, "")).doesNotContainKeys("AION_READERS", "AION_SEND_SNAPSHOT");
    }

    @Test
    void connectorIsToldToReportOfflineAndOnlineOnlyIfThoseKeysHaveRoutes() {
        assertThat(environment("watched", 1, ""))
                .containsEntry("AION_SEND_OFFLINE", "true")
                .containsEntry("AION_SEND_ONLINE", "true");
        assertThat(environment("first", 1, "")).doesNotContainKeys("AION_SEND_OFFLINE", "AION_SEND_ONLINE");
    }

    /** {@code watched} feeds the alarm {@code beyond}, whose limit a change within the deadband could cross. */
    @Test
    void connectorWithADeadbandStillSendsMinorChangesToAnAlarm() {
        assertThat(environment("watched", 1, "")).containsEntry("AION_SEND_MINOR", "true");
    }

    @Test
    void cacertfileInTheMongoDbUrlIsPassedAsTlsCaFile() {
        AionProperties aion = new Binder(new MapConfigurationPropertySource(
                        Map.of("aion.mongodb.url", "mongodb://db/log?w=1&cacertfile=/ca.crt")))
                .bindOrCreate("aion", AionProperties.class);

        assertThat(AddressVariables.of(aion, "", "", Map.of()))
                .containsEntry("MONGO_URL", "mongodb://db/log?w=1&tlsCAFile=/ca.crt");
    }

    /** Returns the variables of this instance of a microservice. {@code collector} is the OpenTelemetry endpoint. */
    private Map<String, String> environment(String name, int number, String collector) {
        Map<String, String> brokerEnvironment =
                Map.of("OTEL_TRACES_SAMPLER", "always_on", "OTEL_RESOURCE_ATTRIBUTES", "site=9", "MINE", "secret");
        AionProperties aion = new Binder(new MapConfigurationPropertySource(Map.of(
                        "aion.redis.url", "redis://store:6380",
                        "aion.mongodb.url", "mongodb://db:27018/log",
                        "aion.traces.endpoint", collector)))
                .bindOrCreate("aion", AionProperties.class);
        ProcessLaunchResolver launches = new ProcessLaunchResolver(
                new LaunchSettings(
                        home,
                        home,
                        "unnamed",
                        () -> Optional.of("amqp://ms:pw@broker/v"),
                        AddressVariables.of(aion, "gateway:11010", "http://gateway:11081", brokerEnvironment),
                        (_, _, _) -> Map.of()),
                Path.of(ProcessLaunchResolver.READY_MADE_DIR));
        ServicesFile file = ServicesParser.parse(FILE.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
        Microservice service = file.microservice(name).orElseThrow();
        return launches.resolve(file, service, number)
                .launch()
                .map(ProcessLaunch.class::cast)
                .map(ProcessLaunch::environment)
                .orElseThrow();
    }
}
