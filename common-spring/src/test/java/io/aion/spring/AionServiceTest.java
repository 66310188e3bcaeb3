package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the parsing of config/services.txt, which lists AION's own services, one per line. */
class AionServiceTest {

    /** The columns are name, image, HTTP port, Actuator port, other ports, memory limit and configuration class. */
    private static final String LINE =
            "a-b aion-ab 11083 11093 device:11011,logs:24224 320Mi io.aion.ab.AbConfiguration";

    @Test
    void parsesALineIntoAService() {
        assertThat(AionService.parseLine(LINE))
                .isEqualTo(new AionService(
                        "a-b",
                        "aion-ab",
                        11083,
                        11093,
                        Map.of("device", 11011, "logs", 24224),
                        "320Mi",
                        "io.aion.ab.AbConfiguration"));
        assertThat(AionService.parseLine(LINE.replace("device:11011,logs:24224", "-"))
                        .otherPorts())
                .isEmpty();
    }

    @Test
    void errorNamesTheInvalidLineOrUnknownService() {
        for (String wrong : List.of("a-b aion-ab 11083", LINE.replace("11093", "here"), LINE + " more")) {
            assertThatThrownBy(() -> AionService.parseLine(wrong))
                    .hasMessageContaining("config/services.txt")
                    .hasMessageContaining(wrong);
        }
        assertThatThrownBy(() -> AionService.named("a-b")).hasMessage("config/services.txt has no service a-b");
    }

    @Test
    void readinessGroupIncludesTheHealthIndicatorOfEachService() {
        // A health indicator has the name of its service in camel case.
        assertThat(ServiceProgram.readinessProperty(
                        List.of(AionService.parseLine(LINE), AionService.named("status-kanban"))))
                .endsWith("=readinessState,aB,statusKanban");
    }
}
