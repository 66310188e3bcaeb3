package io.aion.routes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.topology.InMemoryKeys;
import io.aion.topology.Names;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which outputs of a microservice go to in-memory queues instead of queues on disk. A routing key such as
 * "both.1" names an entry of {@code nextService} and the sender's instance number. An unlisted key uses the entry
 * {@code default}.
 */
class InMemoryKeysTest {

    private static final ServicesFile FILE =
            ServicesParser.parse("""
                    deviceName: here
                    devices: {here: {}, there: {}}
                    microservices:
                      sensor:
                        nextService:
                          default: [{name: control}]
                          both: [{name: control}, {name: quick}]
                          far: [{name: control, device: there}]
                          done: []
                      keyed: {nextService: {a.b: [{name: control}]}}
                      control: {inMemory: yes}
                      quick: {fast: yes, nextService: {default: [{name: keyed}]}}
                    """.getBytes(UTF_8), "services.yml").file().orElseThrow();

    @Test
    void anEntryGoesInMemoryOnlyIfAllItsTargetsDo() {
        InMemoryKeys keys = keysOf("sensor");
        assertThat(keys.toJson()).isEqualTo("{\"both\":false,\"default\":true,\"done\":false,\"far\":false}");
        assertThat(List.of("default.1", "other.1", "both.1", "done.1", "far.1", "default.1.device.there"))
                .filteredOn(InMemoryKeys.parse(keys.toJson())::isInMemory)
                .containsExactly("default.1", "other.1");
    }

    @Test
    void unlistedKeysAreNotInMemoryWithoutADefaultEntry() {
        assertThat(List.of(Names.afterKey("a.b", 2), "default.1", "other.1"))
                .filteredOn(keysOf("keyed")::isInMemory)
                .containsExactly("a%2Eb.2");
    }

    @Test
    void onlySendersAndReceiversOfInMemoryEdgesUseMemory() {
        assertThat(keysOf("control").toJson()).isEqualTo("{\"default\":false}");
        assertThat(keysOf("quick").usesMemory()).isFalse();
        // 'inMemory' implies 'fast' (delivery before the write to disk), but not the reverse.
        assertThat(requireNonNull(FILE.microservices().get("control")).fast()).isTrue();
    }

    @Test
    void errorForAnInvalidValueNamesTheVariable() {
        for (String value : List.of("yes", "[]", "{\"default\":1}", "{\"default\":true")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> InMemoryKeys.parse(value))
                    .withMessageContaining("AION_IN_MEMORY");
        }
    }

    private static InMemoryKeys keysOf(String service) {
        return InstanceRoutes.of(FILE)
                .inMemoryKeys(requireNonNull(FILE.microservices().get(service)));
    }
}
