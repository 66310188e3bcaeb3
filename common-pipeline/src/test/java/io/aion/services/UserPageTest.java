package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ShowItem.FieldPath;
import io.aion.services.UserPage.Access;
import io.aion.services.change.Change;
import io.aion.services.change.ServicesDiff;
import io.aion.services.keys.UserPageKeys;
import io.aion.services.parser.ServicesParser;
import io.aion.services.shape.Key;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Tests the section {@code pages} of services.yml, which defines web pages. A page with {@code show} is a screen, a
 * dashboard that AION generates. Its entries name a field as {@code microservice.field}, such as a tag (a named value)
 * of a PLC.
 *
 * <p>Each test appends its pages to {@code SERVICES}. A kanban is a message, and {@code faults} are errors and
 * warnings.
 */
class UserPageTest {

    private static final String SERVICES = """
            microservices:
              reception: {always: yes}
              screen: {withoutKanban: yes}
              recipe: {always: yes, nextService: {default: [{name: line.press}]}}
              find: {readyMade: {sql: {url: "sqlite:a.db", query: "select * from parts where serial = {serial}"}}}
              scrap: {readyMade: {sql: {url: "sqlite:a.db", query: delete from parts}}}
              line.press:
                readyMade: {modbus: {host: plc, read: {bar: 40001 INT}, write: {speed: 40002 INT 0..1500}}}
              bus:
                readyMade: {modbus: {host: plc, read: {kw: 40001 INT}, units: [{unit: 9, read: {heat: 40001 INT}}]}}
            pages:
            """;

    @Test
    void aScreenMayShowATagOfOneModbusUnit() {
        assertThat(parse("  wall: {port: 8100, show: [{value: bus.heat}]}").file())
                .isPresent();
    }

    @Test
    void aTagThatNoModbusUnitHasIsAWarning() {
        ParsedServices parsed =
                parse("  wall: {port: 8100, show: [{value: bus.kw}, {value: bus.heat}, {value: bus.haet}]}");
        assertThat(parsed.file()).isPresent();
        assertThat(parsed.faults().toString())
                .contains(
                        "'haet' is in 'show' but not in the 'read' tags of 'bus' or of its units (did you mean heat?)")
                .doesNotContain("'kw'", "'heat' is");
    }

    @Test
    void pageWithOnlyAPortGetsTheDefaultOfEveryOtherKey() {
        List<String> none = List.of();
        assertThat(file("  desk: {port: 8100}").pages().values())
                .containsExactly(new UserPage(
                        "desk", // name
                        "desk", // folder
                        8100, // port
                        "127.0.0.1", // listen
                        0, // nodePort
                        "", // certificate
                        Access.SCREEN,
                        none, // sends
                        none, // follows
                        none, // reads
                        none, // writes
                        20, // maxRate
                        10_000_000, // maxSize
                        "desk", // title
                        List.of())); // show
    }

    @Test
    void everyKeyIsReadAndShownAsAChange() {
        ServicesFile all = file("""
                  desk: {folder: web/desk, port: 1, listen: 0.0.0.0, nodePort: 30810, certificate: a.pem, access: open, sends: [reception],
                    follows: [screen], reads: [a], writes: [b], maxRate: 3, maxSize: 2Ki, title: Desk, show: [{alarms: []}]}
                """);
        assertThat(all.pages().values())
                .containsExactly(new UserPage(
                        "desk",
                        "web/desk",
                        1,
                        "0.0.0.0",
                        30_810,
                        "a.pem",
                        Access.OPEN,
                        List.of("reception"),
                        List.of("screen"),
                        List.of("a"),
                        List.of("b"),
                        3,
                        2048,
                        "Desk",
                        List.of(new ShowItem.Alarms(List.of()))));
        // Every key differs from its default, so each one is listed as a change.
        assertThat(ServicesDiff.between(file("  desk: {port: 8100}"), all))
                .extracting(Change::key)
                .containsExactlyElementsOf(
                        UserPageKeys.PAGE.keys().stream().map(Key::name).toList());
    }

    @Test
    void allErrorsAreReportedTogether() {
        ParsedServices parsed = parse("""
                  a: {port: 8100, sends: [receptoin, screen]}
                  b: {port: 8100, folder: ../secrets}
                  c: {folder: ., public: yes}
                  d:
                """);
        assertThat(parsed.file()).isEmpty();
        assertThat(parsed.faults().toString())
                .contains(
                        "'receptoin' is in 'sends' of the page 'a' but not in 'microservices' (did you mean reception?)")
                .contains("'screen' is in 'sends' of the page 'a' but has 'withoutKanban: yes'")
                .contains("port 8100 is already taken by the page 'a'")
                // Line 13 is the page "b", counting the 11 lines of SERVICES.
                .contains("'folder: ../secrets'", "'folder: .'", "error: unknown key 'public'", "services.yml:13:");
    }

    @Test
    void screenIsParsedAndAButtonsValuesKeepTheirTypes() {
        UserPage page = file("""
                  wall:
                    port: 8100
                    show:
                      - {curve: line.press.bar, label: Pressure, unit: bar, limit: 180.5, decimals: 1}
                      - {input: line.press.speed}
                      - {button: Call, expires: no, send: {reception: {lamp: true, order: "4711", code: 007, id: 340123450000000017}}}
                """).pages().get("wall");
        // A screen has no folder, and its entries add nothing to "sends" or "follows".
        assertThat(page)
                .extracting(UserPage::folder, UserPage::sends, UserPage::follows)
                .containsExactly("", List.of(), List.of());
        assertThat(page)
                .extracting(UserPage::show)
                .isEqualTo(List.of(
                        new ShowItem.Reading(
                                new FieldPath("line.press", "bar"),
                                true, // curve
                                "Pressure", // label
                                "bar", // unit
                                Optional.of(new BigDecimal("180.5")), // limit
                                OptionalInt.of(1)), // decimals
                        // Field, label, unit, whether numbers are sent as text, and whether the value expires.
                        new ShowItem.Input(new FieldPath("line.press", "speed"), "speed", "", false, true),
                        new ShowItem.Button(
                                "Call",
                                "reception",
                                Map.of(
                                        "lamp",
                                        true,
                                        "order",
                                        "4711",
                                        "code",
                                        "007",
                                        "id",
                                        new BigDecimal("340123450000000017")),
                                false)));
    }

    @Test
    void anEntryOfShowThatCanNeverWorkIsAnError() {
        ParsedServices parsed = parse("""
                  wall:
                    port: 8100
                    show:
                      - {value: receptoin.count}
                      - {value: reception}
                      - {curve: line.press.bars, limit: "1,5"}
                      - {input: line.press.bar, limit: 3}
                      - {alarms: [reception]}
                      - {value: reception.a, curve: reception.a}
                      - {button: Call}
                      - {input: line.press.speed, expires: no}
                      - {button: Call, send: {screen: {aionPage: x}}}
                """);
        assertThat(parsed.file()).isEmpty();
        assertThat(parsed.faults().toString())
                .contains(
                        "'receptoin' is in 'show' but not in 'microservices' (did you mean reception?)",
                        "'value: reception' is not a field in the form microservice.field",
                        "'bars' is in 'show' but not in the 'read' tags of 'line.press'",
                        "'limit: 1,5' is not a number",
                        "'bar' is in 'show' but not in the 'write' tags of 'line.press'",
                        "'limit' can't be used with 'input'",
                        "'reception' is in 'alarms', but is not an alarm",
                        "needs exactly one of value, curve",
                        "the button has nothing to send",
                        "a write to a machine always expires",
                        "the name 'aionPage'",
                        "'screen', which does not accept kanban");
    }

    /** Both repeat their nested {@code show} for each value of a field. They cannot be nested in each other. */
    @Test
    void tilesAndRowsAreCheckedLikeOtherEntries() {
        var parsed = parse("""
                  wall:
                    port: 1
                    show:
                      - {tiles: desk}
                      - {rows: desk, show: [{value: receptoin.count}, {tiles: guest}]}
                      - {rows: station, show: [{value: line.press.bar}]}
                      - {tiles: reception.desk, show: [{value: reception.count}]}
                      - {value: reception.count, show: [{value: reception.count}]}
                """);
        assertThat(parsed.faults().toString())
                .contains(
                        "'tiles' needs a 'show'",
                        "did you mean reception?",
                        "a repeated item",
                        "'station' is in 'show' but not in the 'read' tags",
                        "without the microservice prefix (did you mean desk?)",
                        "'show' can't be used with 'value'");
    }

    /** A lookup is a search form. It needs a query that reads rows, and an input for each placeholder. */
    @Test
    void lookupsAndPicturesAreValidated() {
        assertThat(file("  wall: {port: 1, show: [{lookup: find, fields: {serial: Serial}}]}")
                        .pages()
                        .get("wall"))
                .extracting(UserPage::show)
                .isEqualTo(List.of(new ShowItem.Lookup("find", "find", Map.of("serial", "Serial"))));
        ParsedServices parsed = parse("""
                  wall:
                    port: 1
                    show:
                      - {lookup: find, fields: {seriel: Serial}}
                      - {lookup: scrap}
                      - {lookup: line.press, fields: {speed: Speed}}
                      - {picture: receptoin, send: {reception: {good: true}}}
                      - {picture: reception, button: Good, send: {line.press: {good: true}}}
                """);
        assertThat(parsed.faults().toString())
                .contains(
                        "no input field for the query's placeholder {serial}",
                        "'scrap' is used as a 'lookup', but has no SQL query that reads rows",
                        "'line.press' is used as a 'lookup', but has no SQL query that reads rows",
                        "did you mean reception?",
                        "needs both 'button' and 'send'",
                        "'good' is in 'show' but not in the 'write' tags");
    }

    /**
     * "own" writes to the PLC directly, and "tile" through "recipe". "wall" only reads from it, and "shift" is not open
     * to viewers.
     */
    @Test
    void aPageThatLetsAViewerWriteToAMachineGetsAWarning() {
        ParsedServices parsed = parse("""
                  own: {port: 1, access: viewer, sends: [line.press]}
                  tile: {port: 2, access: viewer, show: [{tiles: n, show: [{value: recipe.n}, {input: recipe.speed}]}]}
                  wall: {port: 3, access: viewer, sends: [reception], show: [{value: line.press.bar}]}
                  shift: {port: 4, sends: [line.press]}
                """);
        assertThat(parsed.file()).isPresent();
        assertThat(parsed.faults().toString())
                .contains("'own' lets every viewer write to the machine 'line.press'", "'tile' lets every viewer")
                .doesNotContain("'wall'", "'shift'");
    }

    private static ServicesFile file(String pages) {
        return parse(pages).file().orElseThrow();
    }

    private static ParsedServices parse(String pages) {
        return ServicesParser.parse((SERVICES + pages).getBytes(StandardCharsets.UTF_8), "services.yml");
    }
}
