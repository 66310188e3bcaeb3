package io.aion.avis.userpages.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.PipelineTrouble;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
        assertThat(locks(PipelineTrouble.OUTAGE, "one")).isTrue();
        assertThat(locks(PipelineTrouble.OUTAGE, "many")).isFalse();
        assertThat(locks(PipelineTrouble.DOWN, "many")).isTrue();
    }

    private boolean locks(PipelineTrouble kind, String service) {
        return PlantWatch.disablesControls(kind.createAlert(service, "").withFigures(Map.of("number", 1.0)), file);
    }
}
