package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the warnings of {@code aionctl check} about a screen (a generated dashboard) for 50 machines. AION records at
 * most 200 curves (time series), so four curves per machine fit, but five fit for only 40 machines.
 */
class ScreenWarningsTest extends CommandTest {

    @Test
    void checkWarnsIfSomeMachinesWouldHaveNoCurve() throws IOException {
        String fourCurves = "{curve: kept.a}, {curve: kept.b}, {curve: kept.c}, {curve: kept.d}";
        assertThat(warnings("{rows: machine.name, show: [{tags: plcs}, " + fourCurves + "]}"))
                .isEmpty();
        assertThat(warnings("{rows: machine.name, show: [{curve: plcs.e}, " + fourCurves + "]}"))
                .hasSize(2)
                .allMatch(one -> one.contains("only 40 of the 50 machines"));
    }

    @Test
    void warnsOfOneCurveForManyMachines() throws IOException {
        assertThat(warnings("{curve: plcs.a}")).singleElement().asString().contains("rows: machine.name");
    }

    /** Checks a {@code services.yml} whose screen shows the given entry, and returns the warnings about that screen. */
    private List<String> warnings(String entry) throws IOException {
        String text = """
                microservices:
                  plcs: {readyMade: {modbus: {machines: plcs.csv, read: {a: 40001 INT, b: 40002 INT, c: 40003 INT, d: 40004 INT, e: 40005 INT}}}, nextService: {default: [{name: kept}]}}
                  kept: {readyMade: {compute: {where: "true"}}}
                pages: {plant: {port: 8100, show: [%s]}}
                """.formatted(entry);
        Files.writeString(Path.of(file()), text);
        Files.write(home.resolve("plcs.csv"), Files.readAllBytes(Path.of("../examples/plant/plcs.csv")));
        CommandResult checked = run("check", file());
        assertThat(checked.out()).as(checked.err()).contains("has no errors");
        return checked.err()
                .lines()
                .filter(line -> line.contains("page plant: warning"))
                .toList();
    }
}
