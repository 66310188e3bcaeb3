package io.aion.lists;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.aion.rules.Limit;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the parser of an alarm's CSV file, which gives limits for tags (named machine values). {@code faults} are its
 * errors and warnings, and {@code limitsOf("")} returns the limits for all machines. A trigger reads "high 80",
 * "low 2", "= 5" or "!= 0", and "(trip)" marks the outer limits, HH and LL.
 */
class LimitsFileTest {

    @Test
    void parserReadsTheEncodingsAndDelimitersOfSpreadsheets() {
        assertReads("UTF-8", ";", "Öl zu heiß");
        assertReads("UTF-16", "\t", "油温が高い");
        assertReads("windows-31j", ";", "油温①");
        assertReads("windows-1252", ";", "Température élevée – 80 °C");
        assertReads("windows-1252", "|", "éléments");
    }

    private static void assertReads(String encoding, String delimiter, String text) {
        String header = "Unit;Tag name;HIGH;Low limit;Hysteresis;Delay (s);Text\r\n";
        // One valid row, among a title, a repeated header, a comment and a row without a limit. ="007" is Excel's way
        // to keep leading zeros.
        String csv = "Limits of hall 2\r\n\r\n" + header + "bar; =\"007\" ;1,013;-;0,5;1,5;\"" + text + "\"\r\n"
                + header + "# old;a;1\r\nmm;without a limit\r\n";

        LimitsFile file = LimitsFile.of("a.csv", csv.replace(";", delimiter).getBytes(Charset.forName(encoding)));

        assertThat(file.faults()).isEmpty();
        // The alarm clears at the limit minus the hysteresis: 1.013 - 0.5.
        assertThat(file.limits().limitsOf(""))
                .extracting(Limit::key, Limit::triggerText, Limit::highClear, Limit::delayMillis, Limit::text)
                .containsExactly(tuple("007", "high 1.013", 0.513, 1_500L, text));
    }

    @Test
    void parserRecognizesCommonLimitHeaders() {
        // Min and Max, and headers such as "High (raw)", give way to a better match.
        for (String csv : List.of(
                "Tag,Min,Max,Alarm Low,Alarm High\nheat,0,400,10,80",
                "Name,Description\nHall 2,Presses\nTag,Low,High\nheat,10,80",
                "Tag,Min,Max,L,H\nheat,0,400,10,80",
                "Tag (old),Tag,Low,High (raw),High\nt1,heat,10,27648,80",
                "Tag;Min °C;Max [°C]\nheat;10;80",
                "Messstelle;Unterer Grenzwert;Obere Grenze in °C\nheat;10;80",
                "タグ名,下限値,上限値（℃）\nheat,10,80")) {
            assertThat(levels(csv)).as(csv).containsExactly("heat 10.0..80.0 ");
        }
    }

    @Test
    void aTripLevelIsASecondLimitWithHighPriority() {
        for (String header : List.of(
                "Tag,LL,L,H,HH",
                "Tag,LoLo Limit,Lo Limit,Hi Limit,HiHi Limit",
                "Tag,Alarm Low,Warning Low,High (warning),High Alarm [bar]",
                "Name,Untere Alarmgrenze,Untere Warngrenze,Obere Warngrenze,Obere Alarmgrenze",
                "タグ名,下下限値,下限値,上限値,上上限値")) {
            // A row with only a trip level, such as oil, keeps its own priority.
            assertThat(levels(header + ",Priority\nheat,5,10,80,95,Medium\noil,,,,7,Low"))
                    .as(header)
                    .containsExactly(
                            "heat 10.0..80.0 normal", "heat (trip) 5.0..95.0 high", "oil (trip) -Infinity..7.0 low");
        }
    }

    @Test
    void disabledRowHasNoBoundsAndIsListedInAWarning() {
        // Only line 3 is in effect: FALSE and "nein" disable a row, and "-" is an empty cell.
        String csv = "Tag,High,Enabled\na,1,FALSE\na,2,\nb,to do,nein\nc,-,1\n";

        assertThat(levels(csv))
                .containsExactly("a -Infinity..2.0 ", "b -Infinity..Infinity ", "c -Infinity..Infinity ");
        assertThat(file(csv).groupedWarnings())
                .containsExactly("a.csv:2: warning: AION ignores the lines with disabled limits: 2, 4-5");
    }

    @Test
    void theHeaderGivesADelayItsUnit() {
        Map.of("Delay (ms)", 5L, "Delay_ms", 5L, "Verzögerung [min]", 300_000L, "遅延時間（秒）", 5_000L)
                .forEach((header, millis) -> assertThat(sharedLimits("Tag,High," + header + "\na,1,5\nb,1,2s")
                                .map(Limit::delayMillis))
                        .containsExactly(millis, 2_000L));
        assertThat(file("Tag,High,Delay (scans)\na,1,5").faults().toString()).contains("'5scans' is not a duration");
    }

    /** A last row with too few cells and no line break, here "b,1", may mean that the file is only half saved. */
    @Test
    void aShortLastRowIsAnErrorOnlyIfItReplacesAWholeOne() {
        String start = "tag,low,high\na,1,2\n";
        // Maps the end of the file's previous version to whether the new version is valid.
        Map.of("", true, "b,0", true, "b,1,2", false, "b,1,2\nc,1,2\n", false).forEach((earlier, valid) -> {
            LimitsFile saved = file(start + "b,1");
            assertThat(saved.faults()).isEmpty();
            saved.checkTruncation(file(start + earlier).completeLineCount());
            assertThat(saved.limits().isComplete()).as(earlier).isEqualTo(valid);
        });
    }

    @Test
    void parserReadsAlarmListsAndExports() {
        Map.of(
                        "No,Tag,Description,Priority\n1,F bit3,Jam,2", "F bit3 != 0 normal Jam",
                        "// WinCC\n//Alarm class\tTrigger tag\tTrigger bit number\tText[de-DE]\nErrors\tF\t9\tde-DE=Stau",
                                "F bit 9 != 0 high Stau",
                        "Name;Alarm text [en-US], Alarm text 1;FieldInfo [Alarm text 1];Trigger tag;Trigger bit;Trigger mode;Priority\nA1;Jam;;F;0;On falling edge;16\nA2;Spare;;<No value>;0;;0",
                                "F bit 0 = 0 high Jam",
                        "Trigger,Trigger value,Message\n{[PLC]Belt.Code},5,Jam", "Belt.Code = 5  Jam",
                        "Tag,Type,Setpoint,Severity\nbar,LO,2,900", "bar low 2 high ",
                        "Tag,Condition,Text\nheat,>= 80,Hot", "heat high 80  Hot",
                        "Tag,Bit,High,Description\nheat,,80,Oil\nrun,3,,Running", "heat high 80  ")
                // Each expected text is the tag, trigger, priority and text, joined by spaces.
                .forEach((csv, expected) -> assertThat(sharedLimits(csv)
                                .map(limit -> String.join(
                                        " ", limit.tag(), limit.triggerText(), limit.priority(), limit.text())))
                        .containsExactly(expected));
        // The line numbers of the errors.
        assertThat(file("Tag,Text,Condition,Value\na,,GE,80\nb,,too much,80\nc,,>,")
                        .errors())
                .extracting(error -> error.split(":")[1])
                .containsExactly("3", "4");
        assertThat(file("Tag,Limit\nheat,80").errors().toString()).contains("no comparison operator");
    }

    @Test
    void parserReadsTheNotationsOfOtherSystems() {
        assertThat(sharedLimits("""
                        Address (Read),Condition,Trigger Value,Content
                        jam,bt: 1,0,Belt <field ref="0" /> is blocked
                        ready,bt: 0,0
                        heat,wd: >,80
                        bar,bar < 2.5 bar
                        level,PVHH,95%
                        flow,LO_ALM,3 m3/h
                        """)
                        .map(limit -> (limit.key() + ": " + limit.triggerText() + " " + limit.text()).strip()))
                .containsExactly(
                        "jam: != 0 Belt … is blocked",
                        "ready (= 0): = 0",
                        "heat: high 80",
                        "bar: low 2.5",
                        "level (trip): high 95",
                        "flow: low 3");
        // A unit after the number is ignored, but further words are an error.
        assertThat(file("Tag,Limit\nheat,> 80 for 5 s").errors()).hasSize(1);
    }

    @Test
    void aListOfS7BitsNeedsNoHeader() {
        String rows = "7;Door is open;Tür ist offen;DB 2 DBX 1.0;Warnings\n8;Jam;Stau;DB 2 DBX 1.1;Error";

        assertThat(sharedLimits(rows).map(limit -> String.join("|", limit.tag(), limit.text(), limit.priority())))
                .containsExactly("DB 2 DBX 1.0|Door is open|normal", "DB 2 DBX 1.1|Jam|high");
        assertThat(file(rows).notes().toString()).contains("no header");
        // The columns are guessed only if the first row has a Siemens S7 bit address.
        assertThat(file("a;b;c;d;e\n" + rows).errors().toString()).contains("no line has the headers");
    }

    @Test
    void anAnalogAlarmWithoutItsLimitIsAnError() {
        for (String csv :
                List.of("Trigger tag,FieldInfo [Alarm text],Class\nheat,,Errors", "Tag,Type,Text\nheat,Analog,Hot")) {
            assertThat(file(csv).errors().toString()).contains("no number");
        }
    }

    @Test
    void noteShowsTheMappingOfNumericPriorities() {
        assertThat(file("Tag,High,Priority\na,1,1\nb,1,3.0\nc,1,P5").notes())
                .containsExactly("a.csv: note: priorities: 1 = high, 3 = normal, 5 = low");
    }

    @Test
    void checkWarnsOfLimitsThatCanNeverTrigger(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("tags.csv"), "Name,Address,Type,Factor\nn,40001,UINT,\nscaled,40002,INT,10\n");
        ServicesFile services =
                ServicesParser.parse("""
                microservices:
                  p: {readyMade: {modbus: {host: p, read: tags.csv}}, nextService: {default: [{name: a}]}}
                  q: {readyMade: {modbus: {host: q, read: {stop: 00001 BOOL, word: 40001 WORD}}}, nextService: {default: [{name: a}]}}
                  a: {readyMade: {alarm: {limits: a.csv}}}
                """.getBytes(UTF_8), "services.yml").file().orElseThrow();
        // HH is below H for heat, a UINT is never below 0, a BOOL stays within 0 to 1, and a WORD has no bit 16.
        LimitsFile file = file("tag,L,H,HH\nheat,,95,80\nn,0,9\nstop,0,1\nword.16,,0\nword.15,,1\nscaled,,40000\n");

        file.checkTypes(
                TagRanges.of(folder, services, services.microservice("a").orElseThrow()));

        assertThat(file.faults())
                .extracting(fault -> fault.split("'")[1])
                .containsExactly("heat", "n", "stop", "word.16");
    }

    private static LimitsFile file(String csv) {
        return LimitsFile.of("a.csv", csv.getBytes(UTF_8));
    }

    /** Asserts that the file has no errors or warnings, and returns the limits that apply to all machines. */
    private static Stream<Limit> sharedLimits(String csv) {
        assertThat(file(csv).faults()).isEmpty();
        return file(csv).limits().byMachine().getOrDefault("", Map.of()).values().stream();
    }

    /** Returns each limit as "key low..high priority". */
    private static Stream<String> levels(String csv) {
        return sharedLimits(csv)
                .map(limit -> limit.key() + " " + limit.low() + ".." + limit.high() + " " + limit.priority());
    }

    @Test
    void parserReportsEachInvalidRow() {
        LimitsFile file = LimitsFile.of("a.csv", """
                machine,tag,low,high,hysteresis,delay,priority,High high
                p,a,1,2
                p,a,1,3
                p,,1,2
                p,b,3,2
                p,c,1,80 bar,,soon,x
                p,d,1,2,-1
                p,e,1,2,1.5
                p,f,1,5,2,5,,,1
                p,g,,"1,200"
                p,h,,"2
                """.getBytes(UTF_8));

        assertThat(file.faults())
                .containsExactlyInAnyOrder(
                        "a.csv:4: error: the row needs a tag name of at most 256 characters, without line breaks",
                        "a.csv:5: error: the low limit is above the high limit",
                        "a.csv:6: error: the high '80 bar' is not a plain number, as in 80 or -0.5",
                        "a.csv:7: warning: the hysteresis is negative. The alarm works without this setting",
                        "a.csv:8: warning: the hysteresis is wider than the range from low to high. The alarm works without this setting",
                        "a.csv:9: error: the row has more cells than the header (put quotes around a cell with a comma)",
                        "a.csv:10: error: '1,200' may contain a thousands separator (if it is a decimal fraction, append a 0; otherwise remove the separator)",
                        "a.csv:11: error: a quote is not closed");
        assertThat(file.limits().isComplete()).isFalse();
    }

    @Test
    void anUnreadableCellThatOnlyDelaysOrDescribesIsLeftOut() {
        LimitsFile file = file(
                "Tag,High,Off delay,Delay,Priority,Hysteresis,Only if\nheat,80,T#5s,soon,x,2 %,the line is running");

        assertThat(file.errors()).isEmpty();
        // One warning for each of the five cells after the limit. The limit works without them.
        assertThat(file.faults()).hasSize(5).allMatch(fault -> fault.startsWith("a.csv:2: warning: "));
        assertThat(file.limits().limitsOf(""))
                .extracting(Limit::highClear, Limit::delayMillis, Limit::priority)
                .containsExactly(tuple(80.0, 0L, ""));
    }

    @Test
    void ambiguousNumberAffectsOnlyItsRowAndWarnsIfTheFileHasBothDecimalSeparators() {
        // 1.500 may mean 1.5 or 1500. Below, the 0.5 shows that the point is a decimal separator.
        assertThat(file("Tag;High\na;1.500\na;7").limits().limitsOf(""))
                .extracting(Limit::high)
                .containsExactly(7.0);

        LimitsFile file = file("Tag;High\na;1.500\nb;0,5\nc;0.5");
        assertThat(file.faults()).singleElement().asString().startsWith("a.csv:2: warning: the file uses both");
        assertThat(file.limits().limitsOf("")).extracting(Limit::high).containsExactly(1.5, 0.5, 0.5);
    }

    @Test
    void prioritiesFromZeroToFourWarnThatTheScaleMayBeReversed() {
        // In lists from the SCADA system Ignition, 4 is the highest priority. In AION, it is the lowest.
        LimitsFile file = file("Tag,High,Priority\na,1,2\nb,1,4\nc,1,0");

        assertThat(file.faults())
                .singleElement()
                .asString()
                .startsWith("a.csv:3: warning: ")
                .contains("Ignition");
        assertThat(file.limits().limitsOf("")).extracting(Limit::priority).containsExactly("normal", "low", "high");
        // These can't be mistaken for Ignition's scale: no 0 or 4, a prefix, or a number above 4.
        for (String rows : List.of("a,1,1\nb,1,3", "a,1,P1\nb,1,P4", "a,1,4\nb,1,5")) {
            assertThat(file("Tag,High,Priority\n" + rows).faults()).isEmpty();
        }
    }

    @Test
    void theHeadersOfAlarmListsDoNotChangeAListOfLimits() {
        // An alarm list is the other format, without low and high columns. "Text (en)" and "Name,Description" could be
        // its headers.
        assertThat(sharedLimits("Tag,High,Text (en),Off delay\nheat,80,Hot\nTag,High,Text (en)")
                        .map(Limit::text))
                .containsExactly("Hot");
        String longStart = "Name,Description\nHall 2,Presses\nTag,Low,High\n" + "spare,,\n".repeat(2_000);
        assertThat(levels(longStart + "heat,10,80")).containsExactly("heat 10.0..80.0 ");
    }

    @Test
    void fileWithoutRowsIsValidButOneWithoutAHeaderIsNot() {
        assertThat(LimitsFile.of("a.csv", "tag,high".getBytes(UTF_8)).limits().isComplete())
                .isTrue();
        // The last text is the start of a ZIP file, such as an .xlsx.
        for (String text : List.of("", "tag,value\na,1", "PK\u0003\u0004")) {
            assertThat(LimitsFile.of("a.csv", text.getBytes(UTF_8)).errors().toString())
                    .contains("no line has the headers");
        }
    }
}
