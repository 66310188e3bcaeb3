package io.aion.avis.userpages.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.PipelineTrouble;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests which health alerts disable the dashboard controls that write to a Modbus connector. The connector "one" has a
 * single PLC, and "many" has a list of them. OUTAGE means that a PLC is unreachable, and DOWN that the connector is not
 * running.
 */
class PlantWatchTest {

    private final ServicesFile file = ServicesParser.parse("""
                    microservices:
                      one: {readyMade: {modbus: {host: plc, write: {speed: 40001}}}}
                      many: {readyMade: {modbus: {machines: plcs.csv, write: {speed: 40001}}}}
                    """.getBytes(StandardCharsets.UTF_8), "")
            .file()
            .orElseThrow();

    @Test
    void outageOfOneOfManyMachinesDisablesNoControl() {
        assertThat(controlsDisabledBy(PipelineTrouble.OUTAGE, "one")).isTrue();
        assertThat(controlsDisabledBy(PipelineTrouble.OUTAGE, "many")).isFalse();
        assertThat(controlsDisabledBy(PipelineTrouble.DOWN, "many")).isTrue();
    }

    /** Returns whether an alert of this kind about the service's instance number 1 disables its controls. */
    private boolean controlsDisabledBy(PipelineTrouble kind, String service) {
        return PlantWatch.disablesControls(kind.createAlert(service, "").withFigures(Map.of("number", 1.0)), file);
    }
}
