package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl sweep}, which deletes old files, and {@code aionctl keep}, which protects files from deletion.
 * {@code aion.on} stubs the status and body of a request to a fake AION server. Exit code 2 means an invalid command
 * line, and 5 that a file could not be deleted.
 */
class SweepCommandsTest extends CommandTest {

    @Test
    void planListsTheFilesToDeleteAndToKeep() {
        // AION sends leading spaces while it is still scanning files.
        aion.on("GET /api/sweeps/plan", 200, """
              {"disks":[{"folders":["Data","run"],"usedPercent":81.2,"usedInodesPercent":4.0,"freeBytes":12034000000}],
              "files":[{"rule":"line 2: service camera *.jpg","goes":true,"reason":"older than the rule allows","files":1200,
                        "bytes":4100000000,"example":"Data/camera_1/a.jpg"},
                       {"rule":"","goes":false,"reason":"no rule matches it","files":3,"bytes":512,"example":"Data/b"}],
              "faults":["data-sweeper.yml:3:5: error: wrong (cure)"],"troubles":[],"note":""}\
            """);
        CommandResult run = run("sweep", "plan");
        assertThat(run.out()).isEqualTo("""
            disk of Data, run: 81.2 % used, 4.0 % of its inodes, 12 GB free
                  FILES    SIZE  RULE                          WHY                         SUCH AS
            go     1200  4.1 GB  line 2: service camera *.jpg  older than the rule allows  Data/camera_1/a.jpg
            stay      3   512 B                                no rule matches it          Data/b
            """);
        assertThat(run.err()).isEqualTo("data-sweeper.yml:3:5: error: wrong (cure)\n");
        assertThat(run.code()).isZero();
    }

    @Test
    void sweepsNowAndListsWhatWasSwept() {
        String swept =
                "{\"at\":\"2026-11-22T11:59:18.123Z\",\"cause\":\"asked\",\"files\":7,\"bytes\":1999,\"millis\":12,"
                        + "\"failed\":1,\"troubles\":[\"Data/a is left out: no\"]}";
        aion.on("POST /api/sweeps", 200, swept).on("GET /api/sweeps", 200, "[" + swept + "]");
        assertThat(run("sweep", "now"))
                .isEqualTo(new CommandResult(5, "deleted 7 files with 2.0 kB in 12 ms\n", "Data/a is left out: no\n"));
        assertThat(run("get", "sweeps").out()).isEqualTo("""
            AT                        CAUSE  FILES    SIZE   TOOK  FAILED
            2026-11-22T11:59:18.123Z  asked      7  2.0 kB  12 ms       1
            """);
    }

    @Test
    void keepProtectsReleasesAndListsFiles() throws IOException {
        Path file = Files.writeString(home.resolve("a b.jpg"), "");
        String escaped = file.toString().replace("/", "%2F").replace(" ", "%20");
        aion.on("PUT /api/sweeps/kept?path=" + escaped, 200, "{\"path\":\"Data/a b.jpg\"}")
                .on("DELETE /api/sweeps/kept?path=Data%2Fx", 200, "{\"path\":\"Data/x\"}")
                .on("GET /api/sweeps/kept", 200, "[\"Data/a b.jpg\"]");
        assertThat(run("keep", file.toString())).isEqualTo(new CommandResult(0, "kept Data/a b.jpg\n", ""));
        assertThat(run("keep", "--release", "Data/x")).isEqualTo(new CommandResult(0, "released Data/x\n", ""));
        assertThat(run("keep")).isEqualTo(new CommandResult(0, "Data/a b.jpg\n", ""));
        assertThat(run("keep", "--release").code()).isEqualTo(2);
        assertThat(run("sweep").code()).isEqualTo(2);
    }
}
