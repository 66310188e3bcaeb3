package io.aion.lists;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ReadyMade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Tests the checks of a tag list, the CSV file with the names and addresses of the PLC variables that a connector
 * reads. {@code names} returns the accepted rows, and {@code faults} the errors and warnings.
 */
class TagListTest {

    /** The connectors' own tests read the same file. */
    @Test
    void checkAndTheConnectorsAgreeOnAddresses() throws IOException {
        Map<String, Map<String, List<String>>> cases =
                new Yaml().load(Files.readString(Path.of("../microservices/tests/addresses.json")));

        assertThat(cases).isNotEmpty().allSatisfy((connector, addresses) -> {
            Stream<String> all = addresses.values().stream().flatMap(List::stream);
            assertThat(all.filter(address -> !read(connector, Map.of(), "Name;Address\nx;" + address)
                            .names()
                            .isEmpty()))
                    .isEqualTo(addresses.get("valid"));
        });
    }

    @Test
    void logixAndOpcUaAcceptOnlyTheirOwnAddressSyntax() {
        assertThat(read("logix", Map.of(), "Name\nMotor.Speed\nOil level").names())
                .containsExactly("Motor.Speed");
        assertThat(read("opcua", Map.of(), "Name,Address\na,ns=2;s=Oil level\nb,ns=2;i=x")
                        .names())
                .containsExactly("a");
    }

    @Test
    void missingSettingIsReportedOnceForTheWholeList() {
        // Plain register numbers need 'countsFrom' (0 or 1), and S7 offsets need the number of their data block.
        String registers = "Name,Address\na,40001\nb,3000\nc,3001";
        String offsets = "Name,Offset,Type\na,0.0,Int";

        assertThat(read("modbus", Map.of(), registers).faults())
                .singleElement()
                .asString()
                .contains("t.csv:3: ", "'countsFrom'");
        assertThat(read("modbus", Map.of("countsFrom", 0), registers).faults()).isEmpty();
        assertThat(read("s7", Map.of(), offsets).faults())
                .singleElement()
                .asString()
                .contains("'block'");
        assertThat(read("s7", Map.of("block", 1), offsets).faults()).isEmpty();
    }

    @Test
    void aTypeMustFitItsAddress() {
        assertThat(read("modbus", Map.of(), "Name,Address,Type\na,40001.0,INT\nb,40001.0,Bit")
                        .names())
                .containsExactly("b");
        assertThat(read("s7", Map.of(), "Name,Address,Type\na,%MW10,Real\nb,DB1.DBX4.0,Real")
                        .names())
                .containsExactly("b");
        assertThat(read("mitsubishi", Map.of(), "Name,Address,Type\na,M10,INT\nb,D10,INT")
                        .names())
                .containsExactly("b");
    }

    @Test
    void reservedRowsAreSkippedWithoutAWarning() {
        TagList list = read("modbus", Map.of(), "Name,Address\nReserved,40001\nReserved,40002\nheat,40003");

        assertThat(list.groupedWarnings()).isEmpty();
        assertThat(list.names()).containsExactly("heat");
    }

    private static TagList read(String connector, Map<String, Object> settings, String csv) {
        return TagList.of("t.csv", csv.getBytes(UTF_8), new ReadyMade(connector, settings));
    }
}
