package io.aion.avis.userpages.followed;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.series.Curve;
import io.aion.avis.series.SeriesStore;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.log.LogPosition;
import io.aion.messaging.message.TrailHeaders;
import io.aion.rules.SourceOutage;
import io.aion.services.ServicesFile;
import io.aion.services.ShowItem.FieldPath;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.spring.ApiToken;
import io.aion.spring.AtomicFile;
import io.aion.spring.DataLinks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the cache behind dashboards: the recent kanban (messages) of the microservices that a page follows, the latest
 * field values, and their time series ("curves", queried by a span in milliseconds). A "thing" is the item that one
 * dashboard row shows, here a tool. A browser passes its last position to {@code since} to catch up.
 */
class FollowedKanbanTest {

    private static final String FILE = """
            microservices: {door: {}, camera: {}, press: {}}
            pages:
              wall: {port: 1, follows: [door, camera], show: [{curve: press.oil.bar}, {value: press.order}]}
              hall: {port: 2, show: [{rows: tool.id, show: [{curve: press.oil.bar}]}]}
            """;
    private static final FieldPath BAR = new FieldPath("press", "oil.bar");
    private static final FieldPath ORDER = new FieldPath("press", "order");
    private static final ThingField BAR_BY_TOOL = new ThingField(BAR, "tool.id");
    private static final Set<String> DOOR = Set.of("door");

    @TempDir
    Path home;

    private Clock clock = Clock.fixed(Instant.now(), ZoneOffset.UTC);
    private SeriesStore series;
    private FollowedKanban followed;
    private long offset;

    @BeforeEach
    void start() throws IOException {
        series = new SeriesStore(home.resolve("curves"), clock);
        DataLinks links = new DataLinks(ApiToken.readOrCreate(new AionHome(home)), clock);
        followed = new FollowedKanban(new AtomicFile(home.resolve("followed")), series, links, clock);
        configure(FILE);
    }

    @Test
    void reconnectingBrowserGetsTheNewestKanbanDespiteManyFromOtherServices() {
        emit("door", "{'open':false}");
        long positionAtDisconnect = followed.position();
        emit("door", "{'open':true}");
        long currentPosition = followed.position();
        // One more than the buffer of recent kanban holds.
        for (int i = 0; i < 2_001; i++) {
            emit("camera", "{}");
        }
        assertThat(followed.since(positionAtDisconnect, DOOR).kanban())
                .singleElement()
                .satisfies(item -> {
                    assertThat(item.kanban().json()).contains("\"open\":true");
                    // A gap tells the browser that it may have missed earlier kanban.
                    assertThat(item.gap()).isTrue();
                });
        assertThat(followed.since(currentPosition, DOOR).kanban()).isEmpty();
        assertThat(followed.since(currentPosition, DOOR).servicesWithGap()).isEmpty();
    }

    @Test
    void gapIsReportedImmediatelyAndClearsTheLatestKanban() {
        emit("door", "{'open':false}");
        long before = followed.position();
        followed.markGap();
        assertThat(followed.latestKanban("door")).isEmpty();
        assertThat(followed.since(before, DOOR).servicesWithGap()).isEqualTo(DOOR);
        assertThat(followed.since(followed.position(), DOOR).servicesWithGap()).isEmpty();
    }

    @Test
    void anOutageSurvivesARestartAndReachesNoPage() throws IOException {
        for (String machine : Set.of("door/1", "door/2")) {
            emit("door", SourceOutage.KEY, "{'aion-outage':{'machine':'" + machine + "','open':true}}", Duration.ZERO);
        }
        restartAfter(Duration.ofDays(3));
        emit("door", SourceOutage.KEY, "{'aion-outage':{'machine':'door/1','open':false}}", Duration.ZERO);

        assertThat(followed.outages()).map(SourceOutage::machine).containsExactly("door/2");
        assertThat(followed.latestKanban("door")).isEmpty();
    }

    @Test
    void stateSurvivesARestartEvenWithAnUnpairedSurrogate() throws IOException {
        long positionAtDisconnect = followed.position();
        emit("door", "{'name':'Kim \\ud83d'},'fileList':['a b.jpg']");
        emit("press", "{'oil':{'bar':240},'order':340123450000000017}");
        String link = link();
        restartAfter(Duration.ofDays(3));
        assertThat(followed.logPosition()).extracting(LogPosition::offset).isEqualTo(offset);
        assertThat(followed.since(positionAtDisconnect, DOOR)
                        .kanban()
                        .getFirst()
                        .kanban()
                        .json())
                .contains("Kim \ud83d");
        // Download links expire, so the file gets a new one.
        assertThat(link()).isNotEqualTo(link).startsWith("/aion/file?path=door_1%2Fa+b.jpg&");
        assertThat(followed.value(ORDER).orElseThrow().json()).isEqualTo("340123450000000017");
        assertThat(followed.value(ORDER).orElseThrow().isStale(clock.millis())).isTrue();
        // The last 7 days.
        assertThat(series.curve(BAR, "604800000").points())
                .extracting(Curve.Point::max)
                .containsExactly(240.0);
    }

    @Test
    void valuesAreOrderedByEventTimeAndNullAddsNoPoint() {
        emit("press", "{'oil':{'bar':2}}");
        // This value arrives later, but is 30 minutes older.
        emit("press", "{'oil':{'bar':1}}", Duration.ofMinutes(30));
        emit("press", "{'order':'other field'}");
        assertThat(followed.value(BAR).orElseThrow().json()).isEqualTo("2");
        emit("press", "{'oil.bar':null}");
        assertThat(followed.value(BAR).orElseThrow().json()).isEqualTo("null");
        assertThat(series.curve(BAR, "3600000").points())
                .extracting(Curve.Point::mean)
                .containsExactly(1.0, 2.0);
    }

    @Test
    void partialReadingRefreshesOmittedValuesAndLeavesNoGapInTheirCurves() throws IOException {
        // A partial reading omits the fields that have not changed.
        String unchanged = "{'tool.id':7,'machine':{'partial':true}}";
        emit("press", "{'tool.id':7,'oil':{'bar':2.5},'order':340123450000000017}", Duration.ofSeconds(100));
        restartAfter(Duration.ZERO);
        for (int ago = 99; ago >= 0; ago--) {
            emit("press", unchanged, Duration.ofSeconds(ago));
        }
        // Neither a reading from before the first value, nor one of an unknown tool, adds a value.
        emit("press", unchanged, Duration.ofMinutes(30));
        emit("press", unchanged.replace('7', '8'));

        assertThat(followed.value(ORDER).orElseThrow().json()).isEqualTo("340123450000000017");
        assertThat(followed.value(ORDER).orElseThrow().isStale(clock.millis())).isFalse();
        assertThat(followed.values(BAR_BY_TOOL))
                .containsOnlyKeys("7")
                .allSatisfy((_, entry) -> assertThat(entry.value().at()).isEqualTo(clock.millis()));
        // 100 s of readings in 5 s buckets give 21 points.
        for (FieldPath curve : Set.of(BAR, BAR_BY_TOOL.curveKey("7"))) {
            assertThat(series.curve(curve, "3600000").points())
                    .hasSize(21)
                    .allMatch(point -> point.mean() == 2.5 && !point.gap());
        }
    }

    @Test
    void anErasureReachesMemoryAndDisk() throws IOException {
        long before = followed.position();
        emit("door", "{'person':'p-17'}");
        emit("press", "{'order':'p-17'}");
        followed.save();
        followed.erase(kanban -> kanban.json().contains("p-17"));
        assertThat(followed.since(before, DOOR).kanban()).isEmpty();
        assertThat(followed.value(ORDER)).isEmpty();
        assertThat(Files.readString(home.resolve("followed"))).doesNotContain("p-17");
    }

    @Test
    void eachThingHasItsOwnValueAndCurveAlsoAfterARestart() throws IOException {
        // 7 and "7" are the same tool, with the latest value 3 and the mean 2. Readings without an id are ignored.
        emit("press", "{'tool':{'id':7},'oil':{'bar':1}}");
        emit("press", "{'tool':{'id':'7'},'oil':{'bar':3}}");
        emit("press", "{'tool':{'id':'007'},'oil':{'bar':9}}");
        emit("press", "{'tool':{'id':null},'oil':{'bar':5}}");
        emit("press", "{'oil':{'bar':5}}");
        restartAfter(Duration.ofMinutes(1));
        assertThat(followed.values(BAR_BY_TOOL))
                .containsOnlyKeys("7", "007")
                .extractingByKey("7")
                .extracting(entry -> entry.value().json())
                .isEqualTo("3");
        assertThat(series.curve(BAR_BY_TOOL.curveKey("7"), "3600000").points())
                .extracting(Curve.Point::mean)
                .containsExactly(2.0);
        // An erasure removes only the matching tool.
        followed.erase(kanban -> kanban.json().contains("007"));
        assertThat(followed.values(BAR_BY_TOOL)).containsOnlyKeys("7");
    }

    @Test
    void atTheLimitOnlyASilentThingIsEvicted() {
        emit("press", "{'tool.id':'silent','oil.bar':1}", Duration.ofHours(2));
        // The limit is 500 things. Tool 500 replaces the silent one, and tool 501 is dropped.
        for (int id = 1; id <= 501; id++) {
            emit("press", "{'tool.id':" + id + ",'oil.bar':1}");
        }
        assertThat(followed.values(BAR_BY_TOOL)).hasSize(500).containsKeys("1", "500");
    }

    @Test
    void aSlowThingThatSendsInBurstsIsOverdueOnlyWhenABurstIsMissing() {
        for (int ago : new int[] {302, 2, 1, 0}) {
            emit("press", "{'tool.id':1,'oil.bar':1}", Duration.ofSeconds(ago));
        }
        // Each of the two short pauses shrinks the expected interval by a fifth, from 300 s to 192 s. A value is
        // overdue after three intervals, or 576 s.
        FieldValue value =
                followed.values(BAR_BY_TOOL).values().iterator().next().value();
        assertThat(value.isOverdue(clock.millis() + 310_000)).isFalse();
        assertThat(value.isOverdue(clock.millis() + 610_000)).isTrue();
    }

    @Test
    void anHourlyValueStaysCurrentButASinglePauseProvesNoInterval() {
        emit("press", "{'order':1}", Duration.ofHours(2));
        assertThat(isOrderStaleAfter(Duration.ofSeconds(50))).isFalse();
        emit("press", "{'order':2}", Duration.ofHours(1));
        assertThat(isOrderStaleAfter(Duration.ofSeconds(70))).isTrue();
        emit("press", "{'order':3}");
        assertThat(isOrderStaleAfter(Duration.ofMinutes(70))).isFalse();
        assertThat(isOrderStaleAfter(Duration.ofHours(4))).isTrue();
    }

    @Test
    void curvesContinueThroughARenameAndARestart() throws IOException {
        String before = """
                microservices: {press: {}}
                pages: {wall: {port: 1, show: [{curve: press.bar}, {rows: machine.name, show: [{curve: press.bar}]}]}}
                """;
        String after = before.replace("press", "stamp").replace("{}", "{renamedFrom: press}");
        configure(before);
        emit("press", "{'bar':1,'machine':{'source':'press','unit':'left'}}", Duration.ofMinutes(1));
        configure(after);
        emit("stamp", "{'bar':2,'machine':{'source':'stamp','unit':'left'}}");
        followed.save();
        start();
        configure(after);
        emit("stamp", "{'bar':2,'machine':{'source':'stamp','unit':'left'}}");
        FieldPath bar = new FieldPath("stamp", "bar");
        for (FieldPath curve : Set.of(bar, new ThingField(bar, "machine.name").curveKey("stamp/left"))) {
            assertThat(series.curve(curve, "3600000").points())
                    .extracting(Curve.Point::mean)
                    .containsExactly(1.0, 2.0);
        }
    }

    private void configure(String file) {
        ServicesFile parsed = ServicesParser.parse(file.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
        followed.configure(parsed.withRenamesOf(ServicesFile.empty()));
    }

    private boolean isOrderStaleAfter(Duration age) {
        FieldValue value = followed.value(ORDER).orElseThrow();
        return value.isStale(value.at() + age.toMillis());
    }

    /** Returns the download URL of the first file in the latest kanban of "door". */
    private String link() {
        return JsonMapper.shared()
                .readTree(followed.latestKanban("door").orElseThrow().kanban().json())
                .at("/files/0/url")
                .asString();
    }

    private void restartAfter(Duration pause) throws IOException {
        followed.save();
        clock = Clock.offset(clock, pause);
        start();
    }

    private void emit(String service, String metadata) {
        emit(service, metadata, Duration.ZERO);
    }

    /**
     * Feeds in a kanban that the service has sent. Its event time, the start of its flow (trace), is
     * {@code sinceFlowBegan} ago. The metadata is JSON with single quotes.
     */
    private void emit(String service, String metadata, Duration sinceFlowBegan) {
        emit(service, "default", metadata, sinceFlowBegan);
    }

    private void emit(String service, String key, String metadata, Duration sinceFlowBegan) {
        Trail trail = Trail.first(
                KanbanId.newFlowId(Clock.offset(clock, sinceFlowBegan.negated())), service, 1, clock.millis() * 1_000);
        byte[] body = ("{'metadata':" + metadata + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        LogEntry entry = new LogEntry(
                ++offset,
                0,
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                "after." + service,
                key + ".1",
                body);
        followed.add(LoggedKanban.of(entry), LogPosition.of(entry), true);
    }
}
