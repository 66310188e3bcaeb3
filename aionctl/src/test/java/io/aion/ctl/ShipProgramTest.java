package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how {@code aionctl apply} builds a program for a worker, and watches it start there. */
class ShipProgramTest extends CommandTest {

    private static final String DIRECTIVE = "# aion: prepare-before-apply\n";
    private static final String BUILD = "echo \"$1\" >\"$(dirname \"$0\")/built\"\n";
    private static final String APPLY = "PUT /api/file?dryRun=false";

    @BeforeEach
    void writeFile() throws IOException {
        Files.writeString(Path.of(file()), """
                deviceName: office
                microservices:
                  scale: {command: [./scale/run], targetNode: gate-*}
                  report: {command: [./report/run]}
                """);
    }

    @Test
    void buildsOnlyTheWorkersProgramsIfAionRunsFromTheSameFolder() throws IOException {
        Path scale = program("scale", DIRECTIVE + BUILD);
        Path report = program("report", DIRECTIVE + BUILD);
        aionRunsFromTheFolder().on(APPLY, 200, "{}");

        assertThat(run("apply", "-f", file()).code()).isZero();

        assertThat(scale.resolve("built")).hasContent("--prepare");
        assertThat(report.resolve("built")).doesNotExist();
    }

    @Test
    void uploadsTheResultOfTheBuild() throws IOException {
        program("report", DIRECTIVE + BUILD);
        aion.on("POST /api/file/wanted", 200, "{\"folder\":\"/none\",\"paths\":[\"report\"]}");

        run("apply", "-f", file());

        assertThat(aion.calls().get(1)).startsWith("POST /api/file/uploads ").contains("report/built");
    }

    @Test
    void neverCallsAScriptThatDoesNotAskForIt() throws IOException {
        Path scale = program("scale", BUILD);
        aionRunsFromTheFolder().on(APPLY, 200, "{}");

        assertThat(run("apply", "-f", file()).code()).isZero();

        assertThat(scale.resolve("built")).doesNotExist();
    }

    @Test
    void dryRunAndDiffBuildNothing() throws IOException {
        Path scale = program("scale", DIRECTIVE + BUILD);
        aionRunsFromTheFolder().on("PUT /api/file?dryRun=true", 200, "{}").on("POST /api/file/diff", 200, "{}");

        assertThat(run("apply", "--dry-run", "-f", file()).code()).isZero();
        assertThat(run("diff", "-f", file()).code()).isZero();

        assertThat(scale.resolve("built")).doesNotExist();
    }

    @Test
    void failedBuildRefusesTheFileButNotAStart() throws IOException {
        Path scale = program("scale", DIRECTIVE + "echo 'Maven is needed' >&2; exit 1\n");
        aionRunsFromTheFolder().on(APPLY, 200, "{}");

        CommandResult apply = run("apply", "-f", file());
        assertThat(apply.code()).isEqualTo(5);
        assertThat(apply.err()).contains("Maven is needed", "Run '" + scale + "/run --prepare'");
        assertThat(aion.calls()).noneMatch(call -> call.startsWith("PUT"));

        CommandResult start = run("apply", "--at-start", "-f", file());
        assertThat(start.code()).isZero();
        assertThat(start.err()).contains("warning: " + scale);
    }

    @Test
    void rootBuildsAsTheOwnerOfTheFolder() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
        Path scale = program("scale", DIRECTIVE + BUILD);
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setAttribute(scale, "unix:uid", 65_534);
        aionRunsFromTheFolder().on(APPLY, 200, "{}");

        assertThat(run("apply", "-f", file()).code()).isZero();

        assertThat(Files.getAttribute(scale.resolve("built"), "unix:uid")).isEqualTo(65_534);
    }

    @Test
    void rootLearnsWhatToDoIfTheOwnerCannotReachTheFolder() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
        Path scale = program("scale", DIRECTIVE + BUILD);
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
        Files.setAttribute(scale, "unix:uid", 65_534);
        aionRunsFromTheFolder().on(APPLY, 200, "{}");

        CommandResult apply = run("apply", "-f", file());

        assertThat(apply.code()).isEqualTo(5);
        assertThat(apply.err()).contains("user 65534", "chown -R root '" + scale + "'");
    }

    @Test
    void failsForTheNewProgramButNotForThePreviousOneOrAnotherMicroservice() {
        String services = """
                [{"name":"scale","instances":[{"name":"scale","since":"%s","failures":1,"reason":"%s"}]},
                 {"name":"other","instances":[{"name":"other","since":"2026-03-01T06:00:09Z","failures":7}]}]""";
        aion.on(APPLY, 200, """
                {"workers":[{"name":"gate-1","changes":[
                  {"kind":"CHANGED","subject":"microservice","name":"scale","key":"program ./scale"}]}]}""")
                .on("GET /api/workers", 200, "[{\"name\":\"gate-1\",\"state\":\"current\"}]")
                .on("GET /api/workers/gate-1/api/file/revisions", 200, "[{\"at\":\"2026-03-01T06:00:00.500Z\"}]")
                .on("GET /api/workers/gate-1/api/services", 200, services.formatted("2026-03-01T06:00:00Z", "old"))
                .on("GET /api/workers/gate-1/api/services", 200, services.formatted("2026-03-01T06:00:02Z", "no Java"));

        CommandResult apply = run("apply", "-f", file());

        assertThat(apply.code()).isEqualTo(5);
        assertThat(apply.err()).contains("gate-1: scale: can't start (no Java)").doesNotContain("(old)", "other");
    }

    @Test
    void oneEarlyFailureGetsASecondTry() {
        String services = """
                [{"name":"scale","instances":[{"name":"scale","mode":"always","since":"2026-03-01T06:00:02Z",
                  "failures":%d,"reason":"%s"}]}]""";
        aion.on(APPLY, 200, """
                {"workers":[{"name":"gate-1","changes":[{"kind":"ADDED","subject":"microservice","name":"scale"}]}]}""")
                .on("GET /api/workers", 200, "[{\"name\":\"gate-1\",\"state\":\"current\"}]")
                .on("GET /api/workers/gate-1/api/file/revisions", 200, "[{\"at\":\"2026-03-01T06:00:00Z\"}]")
                .on("GET /api/workers/gate-1/api/services", 200, services.formatted(1, "first"))
                .on("GET /api/workers/gate-1/api/services", 200, services.formatted(2, "second"));

        CommandResult apply = run("apply", "-f", file());

        assertThat(apply.code()).isEqualTo(5);
        assertThat(apply.err()).contains("gate-1: scale: can't start (second)");
    }

    private FakeAion aionRunsFromTheFolder() {
        return aion.on("POST /api/file/wanted", 200, "{\"folder\":\"" + home + "\",\"paths\":[]}");
    }

    private Path program(String name, String script) throws IOException {
        Path folder = Files.createDirectory(home.resolve(name));
        Files.writeString(folder.resolve("run"), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(folder.resolve("run"), PosixFilePermissions.fromString("rwxr-xr-x"));
        return folder;
    }
}
