package io.aion.replicator.trend;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogSection;
import io.aion.replicator.store.LogSelection;
import io.aion.spring.mongo.StoreDatabase;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.TestMongo;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the queries for trends, latest values and alarms. A trend is the time series of one tag (a measured field) of
 * one machine, read from the log of kanban (messages). A partial reading has only the tags that changed, with changes
 * below the deadband under {@code minor}.
 *
 * <p>Readings are JSON fields in single quotes. An expected trend such as {@code "1:4 | 3:5"} lists its points as
 * second:value, and {@code |} marks a gap before a point.
 */
@OnMongoDb
class TrendTest {

    private static final long START = Entries.START / 1_000;

    private final EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
    private final String url = Stores.newDatabase(TestMongo.insteadOf(embedded.url()));
    private final KanbanStore store = Stores.open(url);
    private final TrendController controller =
            new TrendController(store, Clock.fixed(Instant.ofEpochMilli(START).plusSeconds(86_400), ZoneOffset.UTC));
    private int written;

    @BeforeEach
    void prepare() {
        store.prepare();
    }

    @AfterEach
    void close() {
        store.close();
        embedded.close();
    }

    @ParameterizedTest
    // The fields of the queried machine and of another one, the field that identifies machines, and the queried ID. An
    // empty ID selects the machine that sent last.
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'machine':{'name':'炉1'} | 'machine':{'name':'炉10'} | machine.name | 炉1
            'machine':{'unit':'left'} | 'machine':{'unit':'right'} | machine.name | plcs/left
            'machine':{'unit':7} | 'machine':{'unit':8} | machine.unit | 7
            'machine':{'source':'ovens','unit':'left'} | 'machine':{'source':'vats','unit':'left'} | machine.name | ovens/left
            'machine':{} | 'machine':{'source':'press'} | machine.name | plcs
            'tank':7.0 | 'tank':17 | tank | 7
            'machine':{'name':'a'} | 'machine':{'name':'b'} | machine.name | ""
            """)
    void neverMixesMachines(String own, String other, String idField, String machineId) throws Exception {
        writeReading(1, "'heat':4," + own);
        writeReading(2, "'heat':200," + other);
        write("scaled", "default", 2, "'heat':400," + own);
        store.flush();
        writeReading(3, "'heat':5," + own);
        assertThat(formatPoints(controller.trend(
                        "plcs", "heat", idField, machineId, START, START + 9_000, 0, "", false, 0, "", "")))
                .isEqualTo("1:4 3:5");
    }

    @Test
    void aValueHoldsThroughPartialReadingsButNotThroughAnOutage() throws Exception {
        writeReading(0, "'heat':20,'machine':{'partial':false}");
        for (int second = 1; second < 601; second++) {
            writeReading(second, "'machine':{'partial':true}");
        }
        writeReading(601, "'machine':{'partial':true,'minor':{'heat':21}}");
        writeReading(602, "'heat':null,'machine':{'partial':true}");
        writeReading(603, "'machine':{'partial':true}");
        writeReading(604, "'heat':30,'machine':{'partial':true}");
        writeReading(605, "'heat':null,'machine':{'offline':'no answer'}");
        writeReading(606, "'heat':31,'machine':{'partial':false}");
        writeReading(640, "'heat':32,'machine':{'partial':false}");
        writeReading(641, "'other':1,'machine':{'partial':false}");
        writeReading(642, "'machine':{'partial':true}");
        store.flush();
        // The gaps come from the null at 602, the outage at 605, and the silence after 606. The full reading at 641
        // lacks the tag, which ends the line.
        Trend trend = heatTrend(599, 700, 0, false);
        assertThat(formatPoints(trend)).isEqualTo("599:20 600:20 601:21 | 604:30 | 606:31 | 640:32");
        assertThat(trend.held()).isTrue();
        assertThat(trend.oldest()).isEqualTo(START);
    }

    @Test
    void silenceIsNotAGapIfTheSourceSendsOnlyChanges() throws Exception {
        writeReading(0, "'heat':true");
        writeReading(1_000, "'heat':false");
        writeReading(1_500, "'heat':null");
        writeReading(1_800, "'heat':true");
        store.flush();
        // True is 1. A value holds for up to an hour, so only the null causes a gap. The points at 900, 1499 and 1999
        // mark where a held value enters the range or ends.
        assertThat(formatPoints(heatTrend(900, 2_000, 3_600_000, false)))
                .isEqualTo("900:1 1000:0 1499:0 | 1800:1 1999:1");
    }

    @Test
    void downsamplingKeepsPeaksAndTheExportHasEachReading() throws Exception {
        for (int second = 0; second < 6_000; second++) {
            int heat = second == 700 ? 999 : second % 100 - 5;
            writeReading(second, (second % 100 < 2 ? "'heat':" + heat + "," : "") + "'machine':{'partial':true}");
        }
        store.flush();
        List<Trend.Point> points = heatTrend(0, 6_000, 0, false).points();
        assertThat(points)
                .hasSizeLessThanOrEqualTo(2_000)
                .anyMatch(one -> one.max() == 999)
                .anyMatch(one -> one.min() == -5);
        // An export returns about 5,000 readings at once, so it takes two queries.
        Trend newest = heatTrend(0, 6_000, 0, true);
        assertThat(newest.reached()).isGreaterThan(START);
        Trend rest =
                controller.trend("plcs", "heat", "machine.name", "", START, newest.reached(), 0, "", true, 0, "", "");
        assertThat(rest.points().size() + newest.points().size()).isEqualTo(6_000);
    }

    @Test
    void trendHasOnlyTheAlarmEventsOfItsMachineTagAndRules() throws Exception {
        write("limits", "raised", 1, alarm("a", "heat", ""));
        // Another machine, another tag, and a rule that the query does not name.
        write("limits", "raised", 2, alarm("b", "heat", ""));
        write("limits", "raised", 3, alarm("a", "bar", ""));
        write("hidden", "raised", 4, alarm("a", "heat", ""));
        write("limits", "cleared", 5, alarm("a", "heat", ""));
        // Removing an alarm's limit is not an event.
        write("limits", "cleared", 6, alarm("a", "heat", ",'reason':'removed'"));
        store.flush();
        assertThat(controller
                        .trend("plcs", "heat", "machine.name", "a", START, START + 9_000, 0, "limits", false, 0, "", "")
                        .events())
                .containsExactly(new Trend.Event(START + 1_000, "raised"), new Trend.Event(START + 5_000, "cleared"));
    }

    @Test
    void listsTheNewestValueOfEachTag() throws Exception {
        writeReading(0, "'gone':1,'machine':{'name':'a','partial':false}");
        writeReading(
                1,
                "'heat':1,'bar':2,'motor':{'amps':3},'aionPage':{'user':'x'},'machine':{'name':'a','partial':false}");
        writeReading(2, "'heat':null,'bar':4,'machine':{'name':'a','partial':true,'faults':{'bar':'Uncertain'}}");
        write("plcs", "online", 3, "'machine':{'name':'a'}");
        writeReading(3, "'heat':null,'machine':{'name':'b','offline':'no answer'}");
        // Each string has the tag, value, quality and time in milliseconds. "aionPage" is AION's own field, not a tag.
        assertThat(controller.tags("plcs", "machine.name", "a", 0, "").tags())
                .map(tag -> tag.field() + " " + tag.value() + " " + tag.quality() + " " + (tag.at() - START))
                .containsExactly(
                        "bar 4 uncertain 2000", "gone 1 good 0", "heat null bad 2000", "motor.amps 3 good 2000");
        assertThat(controller.tags("plcs", "machine.name", "b", 0, "").tags())
                .map(TagScan.TagValue::quality)
                .containsExactly("offline");
    }

    @Test
    void findsPlainJsonMessagesWhereverTheMachineIdIsInTheBody() throws Exception {
        for (int second = 0; second < 6; second++) {
            writeBody("plcs", "default", second, "{'heat':7,'note':'" + "x".repeat(second) + "','tank':'north'}");
        }
        store.flush();
        assertThat(formatPoints(controller.trend(
                        "plcs", "heat", "tank", "north", START, START + 9_000, 0, "", false, 0, "", "")))
                .isEqualTo("0:7 1:7 2:7 3:7 4:7 5:7");
    }

    @Test
    void bucketsAreSplitByMachineAndThoseWithoutASectionAreStillRead() throws Exception {
        try (StoreDatabase database = StoreDatabase.connect(url, Duration.ofSeconds(10))) {
            var headers = database.template().getCollection("bucketHeaders");
            for (int second = 0; second < 30; second++) {
                for (int plc = 0; plc < 50; plc++) {
                    writeReading(second, "'heat':%d,'machine':{'name':'plc-%d'}".formatted(plc, plc));
                }
                if (second % 10 == 9) {
                    store.flush();
                }
            }
            // Machines are hashed into 8 sections, and each of the 3 flushes stores one bucket (batch) per section.
            assertThat(headers.countDocuments()).isEqualTo(24);
            assertThat(headers.countDocuments(Filters.eq("sections", LogSection.keyOf("plc-7"))))
                    .isEqualTo(3);
            // Removes the section from the buckets of the second flush, as if an earlier release had written them.
            assertThat(headers.updateMany(Filters.eq("from", (START + 10_000) * 1_000), Updates.unset("sections"))
                            .getModifiedCount())
                    .isEqualTo(8);
        }
        assertThat(heatTrendOf("plc-7", 0, 30, 1).points()).hasSize(30).allMatch(one -> one.mean() == 7);
        // Retention removes the first 5 s, and so rewrites the first buckets.
        store.removeOldest(LogSelection.ALL.before((START + 5_000) * 1_000), 1_000);
        assertThat(heatTrendOf("plc-7", 0, 30, 1).points()).hasSize(25);
    }

    @Test
    void lateReadingsAppearOnceAtTheirOwnTime() throws Exception {
        writeReading(9, "'heat':1,'machine':{'name':'a'}");
        writeLateReading(75, 10);
        writeLateReading(85, 11);
        store.flush();
        writeLateReading(7_000, 12);
        store.flush();
        writeLateReading(8_000, 13);
        for (String machineId : List.of("a", "")) {
            assertThat(formatPoints(heatTrendOf(machineId, 0, 20, 1))).isEqualTo("| 9:1 10:95 11:95 12:95 13:95");
            assertThat(heatTrendOf(machineId, 6_000, 9_000, 1).points()).isEmpty();
        }
    }

    @Test
    void aBacklogThatArrivesAtOnceIsReadInPartsWithoutLossOrGap() throws Exception {
        for (int second = 0; second < 12_000; second++) {
            writeLateReading(12_000 + second / 1_000, second);
        }
        store.flush();
        List<Trend.Point> all = new ArrayList<>();
        for (long to = START + 13_000_000; to > START; ) {
            Trend part = controller.trend("plcs", "heat", "machine.name", "a", START, to, 0, "", true, 1, "", "");
            assertThat(part.reached()).isLessThan(to);
            // A part ends after about 5,000 readings, and 1,000 readings share each send time.
            assertThat(part.points()).hasSizeLessThan(6_001);
            all.addAll(part.points());
            to = part.reached();
        }
        // Only the very first point follows a gap.
        assertThat(all)
                .hasSize(12_000)
                .doesNotHaveDuplicates()
                .filteredOn(Trend.Point::gap)
                .hasSize(1);
    }

    @Test
    void aggregationKeepsABriefStateAndTheLastValue() throws Exception {
        for (int second = 0; second < 5; second++) {
            writeReading(second, "'heat':'%s','machine':{'name':'a'}".formatted(second == 2 ? "停止" : "run"));
            writeReading(second, "'heat':%d,'machine':{'name':'b'}".formatted(second * 10));
        }
        // Each change of state gets a point, and so does the last value.
        assertThat(heatTrendOf("a", 0, 60, 10_000).points())
                .map(Trend.Point::state)
                .containsExactly("run", "停止", "run", "run");
        // The mean of 0, 10, 20 and 30, and then the last value.
        assertThat(formatPoints(heatTrendOf("b", 0, 60, 10_000))).isEqualTo("| 0:15 4:40");
    }

    @Test
    void theAlarmHistoryHasEachOutputOfItsRulesOnce() throws Exception {
        for (int n = 0; n < 1_500; n++) {
            write(n % 5 == 0 ? "hidden" : "limits", "raised", n / 7, alarm("a", "t" + n, ""));
        }
        store.flush();
        List<Object> tags = new ArrayList<>();
        for (long to = Long.MAX_VALUE; to > START; ) {
            AlarmScan.LoggedAlarms part = controller.alarms("limits", "tag", START, to);
            // A response ends after about 500 events.
            assertThat(part.events()).hasSizeLessThan(1_000);
            part.events().forEach(one -> tags.addAll(one.fields().values()));
            to = part.reached();
        }
        // A fifth of the 1,500 alarms came from the rule "hidden".
        assertThat(tags).hasSize(1_200).doesNotHaveDuplicates();
    }

    @Test
    void singleBitOfAnIntegerTagIsReportedAsABoolean() throws Exception {
        List<String> words = List.of("'faults':1,", "'faults':9,", "", "'faults':null,", "'faults':0,");
        for (int second = 0; second < words.size(); second++) {
            writeReading(second, words.get(second) + "'machine':{'partial':true}");
        }
        // Two spellings of bit 3, which is set only in 9. It holds through the empty reading, and the null is a gap.
        for (String bit : List.of("faults.3", "faults bit3")) {
            Trend trend =
                    controller.trend("plcs", bit, "machine.name", "", START, START + 9_000, 0, "", false, 1, "", "");
            assertThat(formatPoints(trend)).isEqualTo("| 0:0 1:1 2:1 | 4:0");
            assertThat(trend.points()).map(Trend.Point::state).containsOnly("true", "false");
        }
    }

    /** Writes a heat of 95 for machine "a", with the seconds at which it was sent and measured. */
    private void writeLateReading(int sent, int measured) {
        writeReading(
                sent,
                "'heat':95,'machine':{'name':'a','history':true,'time':'%s'}"
                        .formatted(Instant.ofEpochMilli(START).plusSeconds(measured)));
    }

    /** Queries one machine between two seconds. */
    private Trend heatTrendOf(String machineId, long from, long to, long stepMillis) throws InterruptedException {
        return controller.trend(
                "plcs",
                "heat",
                "machine.name",
                machineId,
                START + from * 1_000,
                START + to * 1_000,
                0,
                "",
                false,
                stepMillis,
                "",
                "");
    }

    private static String alarm(String machine, String tag, String more) {
        return "'machine':{'name':'%s'},'tag':'%s','alarm':{'since':''%s}".formatted(machine, tag, more);
    }

    /**
     * Queries the machine that sent last, between two seconds. {@code exact} requests single readings instead of at
     * most 2,000 aggregated points. The result's {@code reached} is the time before which older points remain.
     */
    private Trend heatTrend(long from, long to, long maxSilenceMillis, boolean exact) throws InterruptedException {
        return controller.trend(
                "plcs",
                "heat",
                "machine.name",
                "",
                START + from * 1_000,
                START + to * 1_000,
                maxSilenceMillis,
                "",
                exact,
                0,
                "",
                "");
    }

    private static String formatPoints(Trend trend) {
        return trend.points().stream()
                .map(one -> (one.gap() ? "| " : "") + (one.at() - START) / 1_000 + ":" + (long) one.mean())
                .collect(Collectors.joining(" "));
    }

    private void writeReading(int second, String fields) {
        write("plcs", "default", second, fields);
    }

    private void write(String service, String key, int second, String fields) {
        writeBody(service, key, second, "{'connectionKey':'%s','metadata':{%s}}".formatted(key, fields));
    }

    private void writeBody(String service, String key, int second, String json) {
        String id = "k" + written++;
        Trail trail = Entries.trail(id, id, service, second * 1_000_000L);
        byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        LogEntry entry = new LogEntry(
                0,
                0,
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                Names.afterExchange(service),
                key + ".1",
                body);
        store.write(KanbanDocument.of(entry, trail.sent()));
    }
}
