package io.aion.broker.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Launchable;
import io.aion.broker.instances.Run;
import io.aion.broker.runtime.ResolvedLaunch;
import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how {@code StateHandover} moves the state of a microservice that is renamed from "parts" to "results". Each
 * instance has a data folder {@code NAME_NUMBER}. Hidden entries and the SQLite database move, but other files and
 * incomplete transfers ({@code .in-hand/arriving}) stay.
 */
class StateHandoverTest {

    private static final String SQL = "readyMade: {sql: {url: 'sqlite:%s', table: parts}}";
    private static final ServicesFile OLD = parse("  parts: {" + SQL.formatted("db/parts.db") + "}\n");
    private static final String RENAMED = "  results: {renamedFrom: parts, " + SQL.formatted("db/parts.db") + "}\n";

    @TempDir
    Path data;

    @Test
    void hiddenEntriesAndTheDatabaseFollowARenameAndItsRollback() throws IOException {
        String[] stateFiles = {
            ".in-hand/mark",
            ".sent.db",
            ".sent.db-wal",
            ".state/journal",
            ".taught/1.png",
            "db/parts.db",
            "db/parts.db-wal"
        };
        create("parts_1", stateFiles);
        create("parts_1", "received/a.csv", ".in-hand/arriving/b.csv");
        create("results_1", ".in-hand/arriving/c.csv");
        ServicesFile renamed = parse(RENAMED).withRenamesOf(OLD);
        assertThat(StateHandover.warnings(data, OLD, renamed))
                .map(Fault::toString)
                .singleElement()
                .asString()
                .contains("stay in Data/parts_1: received");
        assertThat(StateHandover.warnings(data, renamed, renamed)).isEmpty();

        // Nothing moves while "parts" is still running.
        assertThat(handOverAndListBlocked(renamed, "parts")).containsExactly("results");
        assertThat(filesIn("results_1")).containsExactly(".in-hand/arriving/c.csv");
        assertThat(handOverAndListBlocked(renamed)).isEmpty();
        assertThat(filesIn("results_1")).contains(stateFiles);
        assertThat(filesIn("parts_1")).containsExactly(".in-hand/arriving/b.csv", "received/a.csv");

        // The rollback moves the files back.
        assertThat(handOverAndListBlocked(OLD.withRenamesOf(renamed))).isEmpty();
        assertThat(filesIn("parts_1")).contains(stateFiles);
        assertThat(filesIn("results_1")).containsExactly(".in-hand/arriving/c.csv");
    }

    @Test
    void existingDatabaseOfTheNewNameIsKeptAndGetsNoOldWalFile() throws IOException {
        create("parts_1", ".sent.db", ".sent.db-wal", "db/parts.db", "db/parts.db-wal");
        create("results_1", ".sent.db", "db/parts.db");
        ServicesFile renamed = parse(RENAMED).withRenamesOf(OLD);
        assertThat(StateHandover.warnings(data, OLD, renamed).toString()).contains(".sent.db, .sent.db-wal, db");
        assertThat(handOverAndListBlocked(renamed)).isEmpty();
        assertThat(filesIn("results_1")).containsExactly(".sent.db", "db/parts.db");
        assertThat(data.resolve("results_1/db/parts.db")).hasContent("results_1");
    }

    @Test
    void aSharedDatabaseMovesOnlyWithAllItsUsersAndWhileNoneRuns() throws IOException {
        create("parts_1", "db/parts.db");
        String other = "  other: {" + SQL + "}\n";
        ServicesFile otherKeepsOldPath =
                parse(RENAMED + other.formatted("../parts_1/db/parts.db")).withRenamesOf(OLD);
        assertThat(handOverAndListBlocked(otherKeepsOldPath, "other")).isEmpty();
        assertThat(filesIn("parts_1")).containsExactly("db/parts.db");

        ServicesFile otherUsesNewPath =
                parse(RENAMED + other.formatted("../results_1/db/parts.db")).withRenamesOf(OLD);
        assertThat(handOverAndListBlocked(otherUsesNewPath, "other")).containsExactly("results", "other");
        assertThat(handOverAndListBlocked(otherUsesNewPath)).isEmpty();
        assertThat(filesIn("results_1")).containsExactly("db/parts.db");
    }

    /** Runs the hand-over while the given microservices run, and returns those that must wait for it. */
    private List<String> handOverAndListBlocked(ServicesFile file, String... running) {
        Map<InstanceNumber, ResolvedLaunch> launches = new LinkedHashMap<>();
        file.microservices()
                .keySet()
                .forEach(name -> launches.put(
                        new InstanceNumber(name, 1), ResolvedLaunch.notReady(new Launchable.Ready("v1"), "")));
        List<Run> runs = Stream.of(running)
                .map(name -> new Run(
                        InstanceId.firstCopy(name, 1),
                        name,
                        "v0",
                        "",
                        OptionalInt.empty(),
                        Instant.EPOCH,
                        OptionalLong.empty(),
                        false,
                        Optional.empty()))
                .toList();
        return new StateHandover(data)
                .handOver(new ResolvedServicesFile(file, launches), runs).stream()
                        .filter(instance -> instance.launch() instanceof Launchable.NotYet)
                        .map(instance -> instance.key().service())
                        .toList();
    }

    /** Creates files whose content is the name of the folder, which shows later where they came from. */
    private void create(String folder, String... names) throws IOException {
        for (String name : names) {
            Path file = data.resolve(folder).resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, folder);
        }
    }

    private List<String> filesIn(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(data.resolve(folder))) {
            return files.filter(Files::isRegularFile)
                    .map(file -> data.resolve(folder).relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    private static ServicesFile parse(String microservices) {
        return ServicesParser.parse(
                        ("microservices:\n" + microservices).getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }
}
