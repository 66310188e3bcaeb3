package io.aion.lists;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ReadyMade;
import io.aion.services.keys.ReadyMadeKeys;
import io.aion.services.parser.ServicesParser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the setting {@code columns}, which maps the headers or column numbers of a user's CSV file to the columns that
 * AION knows. Also tests the plain-text description of rows, in which "rings" means that the alarm is raised. A tag is
 * a named machine value, and a grouped warning ends with its line numbers.
 */
class ColumnMappingTest {

    @Test
    void mappedHeadersReplaceBuiltInOnes() {
        LimitsFile file = limits(
                "{tag: Device, condition: sense, limit: 'Limit +', clearAt: back, delay: wait_minutes, text: Type, priority: ''}",
                """
                Plant 2
                Tag,Device,SENSE,Limit -,Limit+,back,wait_minutes,Type,Priority,Max
                A1,heat,HIGH,1,80,75,2,Too hot,Low,400
                A2,oil,<=,1,2.5,3
                A3,run,==,1,false,true
                A4,bar,>,1,5,6
                """);

        // Hysteresis is the distance from the limit to "back", the value that clears the alarm.
        assertThat(file.describeRows())
                .containsExactly(
                        "a.csv:3: heat: rings above 80, after 2 min, hysteresis 5, \"Too hot\"",
                        "a.csv:4: oil: rings at or below 2.5, hysteresis 0.5",
                        "a.csv:5: run: rings while 0",
                        "a.csv:6: bar: rings above 5");
        // An alarm above 5 can't clear at 6.
        assertThat(file.faults()).singleElement().asString().contains("a.csv:6: warning", "'6'");
        assertThat(file.ignoredColumns()).containsExactly("'Tag'", "'Limit -'", "'Priority'", "'Max'");
    }

    @Test
    void columnNumbersMapAFileWithoutAHeader() {
        for (String delimiter : List.of(",", ";", "\t", "|")) {
            LimitsFile file = limits(
                    "{text: 1, tag: 2, bit: 3, delay: 4, priority: 5}",
                    "Stop,FAULTS,３,5,High\nJam,M401,,,Low\n".replace(",", delimiter));

            assertThat(file.describeRows())
                    .containsExactly(
                            "a.csv:1: FAULTS bit 3: rings while 1, after 5 s, high, \"Stop\"",
                            "a.csv:2: M401: rings while true or not 0, low, \"Jam\"");
        }
        // "sep=;" is Excel's hint for the delimiter. Column 9 does not exist. A trip is a second limit, with high
        // priority.
        assertThat(limits("{tag: 1, high: 2, tripHigh: 3, low: 9}", "sep=;\nheat;80,5;90")
                        .describeRows())
                .containsExactly("a.csv:2: heat: rings above 80.5", "a.csv:2: heat: rings above 90, high");
    }

    @Test
    void aHeaderMayHaveLineBreaksAndAMappingMayNumberOneOfItsColumns() {
        assertThat(limits("{high: Upper bound, low: 3}", "Tag,\"Upper\nbound\",,Only if\nheat,{top},5,not idle")
                        .describeRows())
                .containsExactly("a.csv:3: heat: rings below 5 or above the value of top, only while not idle");
    }

    @Test
    void oneColumnMayHoldTheTagAndItsCondition() {
        LimitsFile file = limits(
                "{tag: Rule, condition: Rule}",
                "Device,Rule\np1,`heat` >= -5\np1,word bit 2\n,stop = FALSE\n,a > 1 or b > 2");

        assertThat(file.describeRows())
                .containsExactly(
                        "a.csv:2: p1, heat: rings at or above -5",
                        "a.csv:3: p1, word bit 2: rings while 1",
                        "a.csv:4: stop: rings while 0");
        // A row can't have two comparisons.
        assertThat(file.errors()).singleElement().asString().startsWith("a.csv:5:");
    }

    @Test
    void proseInTheColumnOfTagAndConditionGetsOneWarning() {
        LimitsFile file = limits("{tag: Rule, condition: Rule}", """
                Rule,Enabled
                P1 running and flow < 2 m3/h
                no response
                `max` - `min` > 0.06
                pump on and word bit 2
                abs(drift) > 3
                !run
                `Tank level` > 95
                `fault word` bit 2
                `heat > 80`
                CHW-P-1.flow[2] != 0
                not in use,no
                """);

        // Lines 2 to 7 look like sentences or formulas. Backticks mark a name, and line 12 is disabled.
        assertThat(file.errors()).isEmpty();
        assertThat(file.groupedWarnings())
                .satisfiesExactly(
                        prose -> assertThat(prose)
                                .contains("one tag name", "'P1 running and flow', 'no response'")
                                .endsWith(": 2-7"),
                        disabled -> assertThat(disabled).endsWith("disabled limits: 12"));
        assertThat(file.limits().tags()).contains("Tank level", "fault word bit 2", "heat", "no response");
    }

    @Test
    void errorListsTheHeadersAndSuggestsAMappingToComplete() {
        String csv = "Site 1\npoint;Operator;it's max;note\nheat;>;80;Hot\n";

        String error = limits("{}", csv).errors().getFirst();

        assertThat(error).contains("Line 2 has 'point', 'Operator', 'it's max', 'note'");
        String mapping = error.substring(error.indexOf("columns: ") + "columns: ".length());
        assertThat(mapping).isEqualTo("{tag: HEADER, condition: 'Operator', limit: HEADER, text: HEADER}");
        assertThat(limits(mapping, csv).errors()).singleElement().asString().contains("such as 'HEADER'");
        assertThat(limits(mapping.replace("HEADER", "%s").formatted("point", "it's max", "note"), csv)
                        .describeRows())
                .containsExactly("a.csv:3: heat: rings above 80, \"Hot\"");
    }

    @Test
    void mappingToAMissingHeaderOrToTwoKindsOfLimitInvalidatesTheFile() {
        for (String mapping : List.of("{delay: Wait}", "{high: High, bit: Bit}")) {
            assertThat(limits(mapping, "Tag,High,Bit\nheat,80,1").limits().isComplete())
                    .as(mapping)
                    .isFalse();
        }
    }

    @Test
    void columnsAlsoMapAConnectorsTagAndMachineLists() {
        // One "columns" serves both the list of tags (read) and the list of machines. A Modbus unit may have its own.
        ReadyMade connector = readyMade(
                "modbus: {machines: m.csv, read: t.csv, columns: {tag: Point, address: Reg, unit: EU, machine: 2, host: 1, unitId: 3}}");
        ReadyMade gateway = readyMade(
                "modbus: {host: p, read: t.csv, columns: {tag: Point}, units: [{unit: 1, read: ./u.csv, columns: {tag: 2, address: 1}}]}");

        assertThat(TagList.of("t.csv", bytes("Name,Point,Reg,EU\nx,heat,40 001,K"), connector)
                        .describeRows())
                .containsExactly("t.csv:2: heat: address 40001, unit K");
        assertThat(MachineList.of("m.csv", bytes("10.0.0.1,press-1,７"), connector)
                        .describeRows())
                .containsExactly("m.csv:1: press-1: host 10.0.0.1, unit 7");
        assertThat(TagList.of("u.csv", bytes("40001;heat"), gateway).names()).containsExactly("heat");
        // Without a mapping, the error lists the unknown headers and suggests one.
        assertThat(MachineList.of("m.csv", bytes("Line,Node\na,b"), readyMade("s7: {machines: m.csv, read: t.csv}"))
                        .errors())
                .singleElement()
                .asString()
                .contains("'Line', 'Node'", "columns: {machine: HEADER, host: HEADER}");
    }

    @Test
    void columnNumbersWarnOfTheBuiltInHeadersThatTheyIgnore() {
        ReadyMade plc = readyMade("modbus: {host: plc, read: t.csv, columns: {tag: 2, address: 3}}");

        TagList list = TagList.of("t.csv", bytes("No,Point,Address,Data type,Factor\n1,heat,40001,INT,0.1"), plc);

        assertThat(list.names()).containsExactly("heat");
        assertThat(list.faults())
                .singleElement()
                .asString()
                .contains("t.csv:1: warning", "'Data type'", "'Factor'", "only numbers");
        // The address shows that this line is data, although it has two built-in headers.
        assertThat(TagList.of("t.csv", bytes("1,Signal,40001,Count"), plc).faults())
                .isEmpty();
    }

    @Test
    void paddingHidesNeitherTheDelimiterNorTheEncoding() {
        ReadyMade plc = readyMade("modbus: {host: plc, read: t.csv, columns: {tag: 1, address: 2}}");
        byte[] wide = ("\uFEFFheat" + "\u3000".repeat(30) + ",40001").getBytes(UTF_16LE);

        assertThat(TagList.of("t.csv", bytes("heat,40001\t\n"), plc).names()).containsExactly("heat");
        assertThat(TagList.of("t.csv", wide, plc).names()).containsExactly("heat");
    }

    @Test
    void firstAlarmOfAListWithoutAHeaderIsNeverTakenForOne() {
        LimitsFile file = limits("{text: 1, tag: 2}", "Text,jam,Priority\nStop,halt,Low");

        assertThat(file.limits().tags()).contains("jam", "halt");
        assertThat(file.faults()).singleElement().asString().contains("a.csv:1: warning", "'Priority'", "only numbers");
    }

    @Test
    void theSchemaOfEachSettingHasAKeyForEachColumn() {
        assertThat(keysOf("alarm"))
                .containsExactlyInAnyOrderElementsOf(LimitColumns.HEADERS.keySet().stream()
                        .map(LimitColumns::settingKey)
                        .distinct()
                        .toList());
        for (String name : List.of("modbus", "s7", "mitsubishi", "logix", "opcua")) {
            assertThat(keysOf(name))
                    .contains("tag", "machine")
                    .containsAll(TagList.headersOf(new ReadyMade(name, Map.of())).keySet().stream()
                            .filter(key -> !key.equals("name"))
                            .toList());
        }
    }

    @Test
    void fullWidthDigitsAndSpacedThousandsAreNumbers() {
        assertThat(limits(
                                "{}",
                                "Tag;Low;High;Delay (ms)\na;－５;８０．５;１ ５００\nb;-1\u00a0200,5;1\u202f200\u202f000;1,5 sec\nc;;1")
                        .describeRows())
                .containsExactly(
                        "a.csv:2: a: rings below -5 or above 80.5, after 1500 ms",
                        "a.csv:3: b: rings below -1200.5 or above 1200000, after 1500 ms",
                        "a.csv:4: c: rings above 1 or while true");
        assertThat(limits("{}", "Tag,Limit\na,> 1 200 rpm").describeRows())
                .containsExactly("a.csv:2: a: rings above 1200");
        // Wrong digit groups, an ambiguous comma and a superscript are errors.
        for (String cell : List.of("1 20", "1 2000", "1200 300", "0 200", "１，５００", "10³")) {
            assertThat(limits("{}", "Tag;High\na;" + cell).errors()).as(cell).hasSize(1);
        }
        // 1.500 may mean 1.5 or 1500.
        assertThat(limits("{}", "Tag;High;Delay (ms)\na;1;1.500").faults())
                .singleElement()
                .asString()
                .contains("'1.500ms'");
    }

    @Test
    void triggerBitsNeedNoConditionAndAnUnknownClassWithoutAPriorityWarns() {
        LimitsFile file = limits(
                "{}",
                "Alarm text,Class,Trigger tag,Trigger bit,Priority\nJam,Errors,F,0\nStop,SAFETY,F,1\nDoor,Doors,F,2,Low");

        // The class "Errors" implies a priority, and the row of "Doors" has its own.
        assertThat(file.groupedWarnings()).singleElement().asString().endsWith("('SAFETY'): 3");
    }

    @Test
    void mappingConditionToNothingSilencesTheWarningAboutMissingConditions() {
        String csv = "| Tag | Text |\n|---|---|\n| jam | Jam |";

        assertThat(limits("{}", csv).groupedWarnings())
                .singleElement()
                .asString()
                .contains("{condition: ''}")
                .endsWith(": 3");
        assertThat(limits("{condition: ''}", csv).groupedWarnings()).isEmpty();
    }

    @Test
    void aHeaderWithATimeBaseIsNotAUnit() {
        // The delay column is ignored, rather than read as 5 ms.
        assertThat(limits("{}", "Tag,High,Delay [100ms]\na,2,5").describeRows())
                .containsExactly("a.csv:2: a: rings above 2");
    }

    @Test
    void similarWarningsStopAfterTwenty() {
        LimitsFile file = limits("{}", "Tag,High,Priority\n" + "a,1,soon\n".repeat(50) + "b,x");

        // 20 warnings, the error in the last row, and a line that counts the other 30 warnings.
        assertThat(file.faults()).hasSize(22).last().asString().contains("30 more");
    }

    /** Returns the keys that the schema of a built-in microservice allows in {@code columns}. */
    private static List<String> keysOf(String readyMade) {
        String pattern = ReadyMadeKeys.schema(readyMade)
                .child("properties")
                .child("columns")
                .child("propertyNames")
                .text("pattern", "");
        return List.of(pattern.replaceAll("[^\\w|]", "").split("\\|"));
    }

    /** Parses an alarm's CSV file with this YAML value for {@code columns}. */
    private static LimitsFile limits(String columns, String csv) {
        ReadyMade alarm = readyMade("alarm: {limits: a.csv, columns: " + columns + "}");
        return LimitsFile.of("a.csv", bytes(csv), LimitsSource.of(alarm).columns());
    }

    /** Parses the settings of a built-in microservice. */
    private static ReadyMade readyMade(String yaml) {
        return ServicesParser.parse(bytes("microservices: {a: {readyMade: {" + yaml + "}}}"), "services.yml")
                .file()
                .flatMap(file -> file.microservice("a"))
                .orElseThrow()
                .readyMade()
                .orElseThrow();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
