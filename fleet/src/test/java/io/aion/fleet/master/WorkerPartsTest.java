package io.aion.fleet.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ApplyResult;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.DesiredSettings;
import io.aion.fleet.desired.RevisionChanges;
import io.aion.services.split.Worker.MasterAddress;
import io.aion.spring.ServicesView;
import io.aion.spring.WorkerReport;
import io.aion.spring.WorkerReport.Assignment;
import io.aion.spring.WorkerReport.FileStatus;
import io.aion.spring.WorkerReport.Roster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how the master splits services.yml into a part for each worker (a device that it manages). It uses real files,
 * and simulates the workers' reports. A worker is "pending" until it runs its part and "current" afterwards, "held" if
 * it is sent none, and "away" if it is unreachable.
 */
class WorkerPartsTest {

    private static final String SERVICES_YML = """
            devices: {press-1: {values: {plc: a}}, press-2: {values: {plc: b}}}
            microservices:
              orders: {nextService: {default: [{name: press}]}}
              press: {targetNode: press-*, env: {PLC: "${value:plc}"}}
            """;

    @TempDir
    private Path folder;

    private final Map<String, String> joined = new HashMap<>();
    private final Map<String, WorkerReport> connected = new HashMap<>();
    private DesiredFile file;
    private Workers workers;

    @BeforeEach
    void open() throws IOException {
        DesiredSettings settings = new DesiredSettings(folder, 1 << 20, 5, Duration.ofHours(1));
        FleetStore store = new FleetStore(folder);
        file = DesiredFile.open(
                settings.createFolderSource(), settings, store, _ -> List.of(), () -> true, Clock.systemUTC());
        workers = new Workers(
                file,
                store,
                (_, _, _, _) -> new CompletableFuture<>(),
                Duration.ofMinutes(1),
                Clock.systemUTC(),
                System::nanoTime);
    }

    @AfterEach
    void close() {
        file.close();
    }

    @Test
    void workerThatJoinsLaterGetsItsPartOrIsHeldWithoutBlockingOthers() throws Exception {
        connect("press-1");
        apply(SERVICES_YML);
        // The file has no value "plc" for this worker.
        connect("press-3");

        assertThat(connect("press-2")).containsOnlyKeys("press-1", "press-2");
        assertThat(states()).containsExactly("press-1 pending", "press-2 pending", "press-3 held");
        assertThat(workers.status().getLast().why()).contains("line 4: 'press-3' has no value 'plc'");
        // The missing value does not block other changes, unless they take it from another worker too.
        assertThat(file.preview(bytes(SERVICES_YML)).wasRejected()).isFalse();
        ApplyResult other = file.preview(bytes(SERVICES_YML.replace("plc: a", "plc: c")));
        assertThat(other.wasRejected()).as("a change that affects only press-1").isFalse();
        assertThat(other.workers()).extracting(ApplyResult.WorkerChanges::name).containsExactly("press-1");
        assertThat(file.preview(bytes(SERVICES_YML.replace("{plc: b}", "{}"))).wasRejected())
                .as("a change that removes the value of press-2")
                .isTrue();
        assertThat(file.revisions()).hasSize(1);
        // AION's other services see only the master's own part.
        ServicesView viewOfOtherServices = new ServicesView(folder.resolve("services.yml"));
        viewOfOtherServices.reload();
        assertThat(viewOfOtherServices.current().microservices()).containsOnlyKeys("orders");
        assertThat(viewOfOtherServices.current().devices()).containsOnlyKeys("press-1", "press-2", "press-3");
    }

    @Test
    void revisionListsAChangeOnceForAllWorkers() throws Exception {
        connect("press-1");
        connect("press-2");
        apply(SERVICES_YML);
        apply(SERVICES_YML.replace("env: {", "env: {MODEL: new, "));

        assertThat(RevisionChanges.of(file, file.revisions().getFirst().id()).orElseThrow())
                .extracting(change -> change.name() + " " + change.key())
                // The change itself, and one summary for each worker.
                .containsExactly("press env.MODEL", "press-1 part", "press-2 part");
    }

    /** Simulates a kill between writing the file and writing its revision. */
    @Test
    void restartedMasterKnowsItsWorkersAndCompletesAnInterruptedApply() throws Exception {
        connect("press-1");
        apply(SERVICES_YML);
        acceptPart("press-1");
        close();
        Files.writeString(folder.resolve("services.yml"), SERVICES_YML.replace("plc: a", "plc: c"));

        open();

        assertThat(file.current().microservices()).containsOnlyKeys("orders");
        assertThat(states()).containsExactly("press-1 away");
        assertThat(part("press-1").text()).contains("PLC: c");
    }

    /**
     * An apply writes services.yml and then three more files: the master's own part, the revision and its author. Each
     * write is atomic, so a kill leaves only the first few. AION's other services switch once the revision exists.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void allServicesRunOneConsistentFileAfterAKillAtAnyWrite(int completedWrites) throws Exception {
        connect("press-1");
        apply(SERVICES_YML);
        apply(SERVICES_YML + "  more: {}\n");
        String revision = "revisions/" + file.revisions().getFirst().id();
        close();
        List<String> writes = List.of(revision + ServicesView.OWN_PART_SUFFIX, revision, revision + ".author");
        for (String lost : writes.subList(completedWrites, writes.size())) {
            Files.delete(folder.resolve(lost));
        }
        ServicesView viewOfOtherServices = new ServicesView(folder.resolve("services.yml"));
        viewOfOtherServices.reload();
        assertThat(viewOfOtherServices.current().microservices())
                .containsOnlyKeys(completedWrites < 2 ? List.of("orders") : List.of("orders", "more"));

        open();

        viewOfOtherServices.reload();
        assertThat(viewOfOtherServices.current().microservices()).containsOnlyKeys("orders", "more");
        assertThat(file.current().microservices()).containsOnlyKeys("orders", "more");
        assertThat(file.revisions()).hasSize(2);
    }

    @Test
    void refusalIsShownUntilThePartChangesOrIsAccepted() throws Exception {
        connect("press-1");
        apply(SERVICES_YML);
        report("press-1", "own", part("press-1").version());

        assertThat(partsToSend()).containsOnlyKeys("press-1");
        assertThat(workers.status())
                // Name, state, reason and number of microservices. The worker has reported no health or versions.
                .containsExactly(new WorkerStatus("press-1", "refused", "disk full", 1, null, null, "", "", false));
        apply(SERVICES_YML.replace("plc: a", "plc: c"));
        assertThat(states()).containsExactly("press-1 pending");
        acceptPart("press-1");
        assertThat(partsToSend()).isEmpty();
        assertThat(states()).containsExactly("press-1 current");
    }

    @Test
    void aRemovedWorkerIsForgottenOnceTheFileDoesNotNeedIt() throws Exception {
        connect("press-1");
        apply(SERVICES_YML);
        joined.clear();
        connected.clear();

        partsToSend();
        assertThat(states()).containsExactly("press-1 removed");
        assertThat(file.current().microservices()).containsOnlyKeys("orders");

        // Another worker now runs "press".
        connect("press-2");
        assertThat(states()).containsExactly("press-2 pending");
    }

    /** The typo matches no worker. The last case also renames the microservice to "stamp". */
    @ParameterizedTest
    @ValueSource(strings = {"pres-*", "Press-*", "press_*", "pres-1", "pres-*, renamedFrom: press"})
    void typoInTargetNodeStopsNoMicroservice(String typo) throws Exception {
        connect("press-1");
        connect("press-2");
        String text = "microservices:\n  recorder: {}\n  check: {targetNode: press-*}\n  %s: {targetNode: %s}\n";
        apply(text.formatted("press", "press-*"));

        ApplyResult applied = file.apply(bytes(text.formatted(typo.contains("renamed") ? "stamp" : "press", typo)));

        assertThat(applied.wasRejected()).isTrue();
        assertThat(applied.faults())
                .singleElement()
                .satisfies(fault -> assertThat(fault.line()).isEqualTo(4));
        assertThat(part("press-2").text()).contains("press:");
    }

    @Test
    void planNamesEachWorkerThatLosesAllMicroservices() throws Exception {
        connect("press-1");
        connect("press-2");
        apply("microservices: {press: {targetNode: press-*}}");

        // The new pattern no longer matches press-2.
        assertThat(apply("microservices: {press: {targetNode: press-1*}, later: {targetNode: oven-*}}")
                        .workers())
                .filteredOn(ApplyResult.WorkerChanges::endsEverything)
                .extracting(ApplyResult.WorkerChanges::name)
                .containsExactly("press-2");
    }

    @Test
    void movingAllMicroservicesToAWorkerStopsNothing() throws Exception {
        connect("press-1");
        apply("microservices: {a: {}}");

        assertThat(partsToSend()).isEmpty();
        assertThat(apply("microservices: {a: {targetNode: press-1}}").endsEverything())
                .isFalse();
        acceptPart("press-1");
        // In contrast, removing them from the worker too stops everything.
        assertThat(apply("microservices: {}").endsEverything()).isTrue();
        assertThat(part("press-1").text()).endsWith("microservices: {}\n");
    }

    /** Connects a worker with a dummy public key, and returns the parts that the master would now send. */
    private Map<String, Assignment> connect(String worker) {
        joined.put(worker, "a2V5");
        report(worker, "own", "");
        return partsToSend();
    }

    private void acceptPart(String worker) {
        report(worker, part(worker).version(), "");
        partsToSend();
    }

    private Assignment part(String worker) {
        return Objects.requireNonNull(
                partsToSend().get(worker), () -> workers.status().toString());
    }

    /**
     * Sets the worker's report: the version that it runs ("own" for a file that is not from the master), and the
     * version that it has refused because of a full disk, if any.
     */
    private void report(String worker, String version, String refused) {
        FileStatus status = new FileStatus(version, !version.equals("own"), Set.of(), false, null, null);
        MasterAddress master = new MasterAddress("office", "127.0.0.1", 11_012);
        connected.put(
                worker, new WorkerReport(1, master, status, true, refused, refused.isEmpty() ? "" : "disk full", null));
    }

    private Map<String, Assignment> partsToSend() {
        return workers.update(new Roster(joined, connected, Map.of(), null));
    }

    private List<String> states() {
        return workers.status().stream()
                .map(worker -> worker.name() + " " + worker.state())
                .toList();
    }

    private ApplyResult apply(String text) throws ApplyException {
        ApplyResult applied = file.apply(bytes(text));
        assertThat(applied.wasRejected()).as(applied.faults().toString()).isFalse();
        return applied;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
