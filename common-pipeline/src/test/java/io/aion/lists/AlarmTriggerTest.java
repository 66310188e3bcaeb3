package io.aion.lists;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.rules.Limit;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the cells of an alarm list (a CSV file) that decide when a row raises its alarm. A tag is a named machine
 * value.
 *
 * <p>A parsed trigger reads "!= 0" (the tag is set), "= 5" (it has this value), "low 2" or "high 80". A row's key is
 * its tag, followed where needed by a level in parentheses, such as "(trip)" for the outer limits HH and LL.
 * {@code limitsOf("")} returns the limits for all machines, and a grouped warning ends with its line numbers.
 */
class AlarmTriggerTest {

    @Test
    void parserUnderstandsCommonConditions() {
        // The leading "|" tests an empty cell. NO and NC are normally open and normally closed contacts.
        assertConditions(
                "!= 0", "|Digital|Discrete|Bit|BOOL|When True|TRUE|On|1|Rising edge|On rising edge|Active high|High");
        assertConditions(
                "!= 0", "Bit = 1|bt: 1|0 -> 1|OFF→ON|On/Off|ready|NO|Fault|Safety|HH|Bei steigender Flanke|<> 0|Set");
        assertConditions(
                "= 0",
                "When False|Active low|active-low|NOT READY|!ready|NC|Falling|Fallende Flanke|Bit = 0|ready = 0");
        assertConditions(
                "= 0", "Off|0|FALSE|== false|1 -> 0|ON->OFF|is off|Bei fallender Flanke|Value = 0|ＯＦＦ時|{READY} == 0");
        assertConditions("low 2", "≤ 2|<=2|PV < 2|below 2|Less than 2 bar|ready < 2|＜２|under 2");
        assertConditions("high -0.5", "> -0.5|above -0.5 °C|≥-0.5|wd: > -0.5");
    }

    @Test
    void anyOtherConditionIsAnErrorThatShowsTheCell() {
        String cells =
                "Low|No|Bit 0|Bit 3|Door open|Not OK|Any change|Deviation|other < 2|2 > READY|> SP+5|/READY|-1|80|0.0"
                        + "|LT101|LT-101|< - 5|< −5|not true|Bit State|LSBit|Off normal|L1|Alarm off|between 2 and 5";
        for (String cell : cells.split("\\|")) {
            LimitsFile file = file("Tag,Text,Condition\nREADY,," + cell + "\nother,,");
            assertThat(file.errors()).as(cell).singleElement().asString().contains("a.csv:2:", "'" + cell + "'");
            assertThat(file.limits().limitsOf("")).extracting(Limit::tag).containsExactly("other");
        }
        // These are errors too, although the message need not show the cell.
        for (String cell : List.of("> 2 and < 5", "< 2 for 5 s", "> 10³", "< .5", ">", "Analog", "if".repeat(50_000))) {
            assertThat(read("Tag,Text,Condition\nREADY,," + cell)).as(cell).isEqualTo("error");
        }
    }

    @Test
    void unknownWordUnderTypeOrModeWarnsAndKeepsTheRowActive() {
        for (String header : List.of("Type", "Mode", "Alarm type", "ALARM_MODE")) {
            LimitsFile file = file("Tag,Bit," + header + ",Description,Limit,Value\n"
                    + "FAULTS,0,WORD\noverload,,Motor\nestop,,E-Stop\nlevel,,Low\ndoor,,3\nheat,,INT,,> 80\ncode,,INT,,,5\n"
                    + "ready,,Active low\noil,,Low,,2");

            assertThat(file.faults()).as(header).isEmpty();
            assertThat(file.limits().limitsOf(""))
                    .extracting(Limit::triggerText)
                    .containsExactly("!= 0", "!= 0", "!= 0", "!= 0", "!= 0", "high 80", "= 5", "= 0", "low 2");
            assertThat(file.groupedWarnings())
                    .singleElement()
                    .asString()
                    .contains("a.csv:2: warning", header, "('WORD', 'Motor', 'E-Stop', 'Low', '3', 'INT'): 2-8");
        }
        // With "Sensor" ignored, nothing says whether 80 is a high or a low limit.
        assertThat(read("Tag,Type,Limit\nheat,Sensor,80")).isEqualTo("error");
        // These columns can only hold a condition, so an unknown word in them is an error.
        for (String header : List.of("Condition", "Trigger mode", "Limit mode", "Operator")) {
            assertThat(read("Tag,Text," + header + "\nestop,,E-Stop")).isEqualTo("error");
        }
    }

    @Test
    void aWarningListsAtMostTwentyLinesAndWords() {
        // 50 rows with different unknown words, on the even lines from 2.
        String rows = IntStream.range(0, 50)
                .mapToObj(i -> "a%1$d,,kind%1$dx\nb%1$d,,true\n".formatted(i))
                .collect(Collectors.joining());

        assertThat(file("Tag,Text,Type\n" + rows).groupedWarnings())
                .singleElement()
                .asString()
                .contains("'kind19x' and 30 more")
                .endsWith("38, 40 and 30 more");
    }

    @Test
    void aConditionAndItsLimitMustAgree() {
        String header = "Tag,Text,Condition,Limit,Value\nx,,";
        for (String cells :
                List.of("LO,> 5", "> 80,> 90", "Off,1", "Rising edge,,80", "When True,,0", ",,NO", ",High")) {
            assertThat(read(header + cells)).as(cells).isEqualTo("error");
        }
        assertThat(read(header + "Low,= 5")).isEqualTo("x (= 5): = 5");
        assertThat(read(header + "Below setpoint,2")).isEqualTo("x: low 2");
        assertThat(read(header + "HH,>= 95")).isEqualTo("x (trip): high 95");
        // An unknown condition is only a warning if the limit has its own operator.
        assertThat(read(header + "Temperature,> 80")).isEqualTo("warning x: high 80");
    }

    @Test
    void highOrLowLimitThatAZeroOrOneFlagCannotCrossGetsAWarning() {
        String header = "Tag,Condition,Limit\nx,";
        // A flag that is sent as 0 or 1 is never above 1 or below 0.
        assertThat(read(header + "HIGH,1")).isEqualTo("warning x: high 1");
        assertThat(read(header + "LOW,0")).isEqualTo("warning x: low 0");
        assertThat(read(header + "HIGH,= 1")).isEqualTo("x (= 1): = 1");
        // No warning for an explicit operator, a limit that a flag can cross, or a number with a unit.
        for (String cells : List.of("LOW,< 0", ">,1", "LOW,1", "HIGH,0", "HIGH,1 bar")) {
            assertThat(read(header + cells)).as(cells).startsWith("x: ");
        }
    }

    @Test
    void aNumberWithoutADirectionIsOnlyAStateOrACode() {
        // Without an operator, a setpoint must be a state (0 or 1), and an alarm value must be a fault code (an
        // integer).
        assertThat(read("Tag,Setpoint\nx,2")).isEqualTo("error");
        assertThat(read("Tag,Text,Alarm value\nx,,2.5")).isEqualTo("error");
        assertThat(read("Tag,Type,Setpoint\nx,Analog,1")).isEqualTo("error");
        assertThat(read("Tag,Setpoint\nx,1")).isEqualTo("x (= 1): = 1");
        assertThat(read("Tag,Text,Alarm value\nx,,80")).isEqualTo("x (= 80): = 80");
    }

    @Test
    void theTypeOfTheTagMustFitANumberWithoutADirection() {
        ServicesFile services =
                ServicesParser.parse("""
                microservices:
                  p:
                    readyMade: {modbus: {host: p, read: {stop: 00001 BOOL, code: 40001 INT, heat: 40002 REAL}}}
                    nextService: {default: [{name: a}]}
                  a: {readyMade: {alarm: {limits: a.csv}}}
                """.getBytes(UTF_8), "services.yml").file().orElseThrow();
        LimitsFile file =
                file("Tag,Setpoint,Alarm value\nstop,1\ncode,,5\ncode,1\nheat,,80\nheat,0\nheat,= 5\ncode.3,1");

        file.checkTypes(
                TagRanges.of(Path.of(""), services, services.microservice("a").orElseThrow()));

        // The line number and severity of each finding. A state doesn't fit an INT (line 4), a REAL takes neither a
        // code nor a state (5, 6), and "=" on a REAL is doubtful (7).
        assertThat(file.faults())
                .extracting(fault -> fault.split(":")[1] + fault.split(":")[2])
                .containsExactly("4 error", "5 error", "6 error", "7 warning");
    }

    @Test
    void theSuffixOfTheNameGivesTheDirection() {
        assertThat(read("Code,Tag,Setpoint\nLT1.HH,LT1,4\nLT1.H,LT1,3.5\nLT1_L,LT1,1\nLT1_LL,LT1,0.5"))
                .isEqualTo("LT1 (trip): high 4; LT1: high 3.5; LT1 (low 1): low 1; LT1 (trip low 0.5): low 0.5");
        // With the setpoint 1, TANK_LL is taken for the alarm's own bit, not for a level.
        assertThat(read("Tag,Setpoint\nheat_HH,95\nTANK_LL,1"))
                .isEqualTo("heat_HH (trip): high 95; TANK_LL (= 1): = 1");
        // In a tag, a single L may also mean "left".
        assertThat(read("Tag,Setpoint\nmotor_L,80")).isEqualTo("error");
        // FAIL is not a level, so line 3 has no condition.
        assertThat(file("Name,Tag,Setpoint\nLT1.H,LT1,4\nLT1.FAIL,LT1,").groupedWarnings())
                .singleElement()
                .asString()
                .endsWith(": 3");
    }

    @Test
    void aBitNumberIsNotAFaultCode() {
        // The 3 may be a mask, or a bit number counted from 0 or 1. The error shows how to name a bit in the tag.
        for (String header : List.of("Type", "Trigger type")) {
            assertThat(file("Trigger," + header + ",Trigger value,Message\n{[PLC]Faults},Bit,3,Overload")
                            .errors())
                    .singleElement()
                    .asString()
                    .contains("or a bit number", "Faults bit 2");
        }
    }

    @Test
    void ignoredColumnThatMayInvertARowGetsAWarning() {
        assertThat(read("Tag,Text,Normal state\nx,,1")).isEqualTo("warning x: != 0");
        assertThat(read("Tag,Text,Trigger\nx,,Falling edge")).isEqualTo("warning x: != 0");
        // Without a column "Tag", "Trigger" is the tag itself.
        assertThat(read("Trigger,Text\nx,")).isEqualTo("x: != 0");
    }

    @Test
    void rowWithoutAConditionIsReportedWithItsLine() {
        LimitsFile file = file("""
                Tag,Text,Type,Limit,Cause
                count,Target is reached,,,200 boxes
                healthy,Drive has failed,Digital,,the bit drops
                jam,Jam,When True
                ready,Not ready,When False
                heat,Too hot,,> 80
                level,Tank is full,HH,,above 95 %
                """);

        // "Digital", and "HH" without a number, don't say when the alarm is raised. The column Cause is ignored.
        assertThat(file.errors()).isEmpty();
        assertThat(file.limits().limitsOf("")).hasSize(6);
        assertThat(file.groupedWarnings())
                .singleElement()
                .asString()
                .startsWith("a.csv:2: warning: these lines have no condition or limit")
                .endsWith(": 2-3, 7");
    }

    /** Asserts that each of the cells, separated by "|", gives the tag READY the expected trigger. */
    private static void assertConditions(String expected, String cells) {
        for (String cell : cells.split("\\|")) {
            assertThat(read("Tag,Text,Condition\nREADY,," + cell))
                    .as(cell)
                    .startsWith("READY")
                    .endsWith(": " + expected);
        }
    }

    /** Returns "error", or "key: trigger" for each limit. The result starts with "warning" if the file has one. */
    private static String read(String csv) {
        LimitsFile file = file(csv);
        return !file.errors().isEmpty()
                ? "error"
                : file.limits().limitsOf("").stream()
                        .map(limit -> limit.key() + ": " + limit.triggerText())
                        .collect(Collectors.joining("; ", file.faults().isEmpty() ? "" : "warning ", ""));
    }

    private static LimitsFile file(String csv) {
        return LimitsFile.of("a.csv", csv.getBytes(UTF_8));
    }
}
