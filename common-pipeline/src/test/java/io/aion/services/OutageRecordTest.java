package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.routes.InstanceRoutes;
import io.aion.rules.SourceOutage;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests who reads the recorded outages of a connector. */
class OutageRecordTest {

    private final ServicesFile file = ServicesParser.parse("""
                    microservices:
                      press:
                        readyMade: {modbus: {host: h, read: {celsius: 40003 REAL}}}
                        nextService: {default: [{name: convert}, {name: means}, {name: hot}]}
                      hot:
                        readyMade: {alarm: {when: celsius > 90}}
                        nextService: {default: [{name: scada}]}
                      convert:
                        readyMade: {compute: {set: {heat: celsius * 1.8 + 32}}}
                        nextService: {default: [{name: scada}]}
                      means:
                        readyMade: {window: {every: 1h, fields: {celsius: [mean]}}}
                        nextService: {default: [{name: office}]}
                      scada: {readyMade: {sparkplug: {url: "mqtt://h", group: g, node: a, metrics: [{name: heat}]}}}
                      office: {readyMade: {sparkplug: {url: "mqtt://h", group: g, node: b, metrics: [{name: heat}]}}}
                    """.getBytes(StandardCharsets.UTF_8), "")
            .file()
            .orElseThrow();

    @Test
    void aRecordTakesNoRouteAndIsNotUnrouted() {
        assertThat(InstanceRoutes.of(file).destinations("press", SourceOutage.KEY, 1))
                .isEmpty();
        assertThat(InstanceRoutes.of(file).endsFlow("press", SourceOutage.KEY)).isTrue();
    }

    @Test
    void sparkplugGetsItThroughAComputeButNotThroughAWindow() {
        SourceGraph graph = new SourceGraph(file);

        assertThat(graph.outageReaders(file.microservice("press").orElseThrow()))
                .containsExactly("scada");
    }

    @Test
    void anAlarmMaySendNothingWhenTheMachineReturnsButAPlainComputeSends() {
        assertThat(new SourceGraph(file)
                        .filteringSenders(file.microservice("scada").orElseThrow()))
                .containsExactly("hot");
    }
}
