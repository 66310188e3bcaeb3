package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerCommandsTest extends CommandTest {

    private static final String REFUSED = """
            [{"name":"press-1","state":"current","why":""},{"name":"press-2","state":"refused","why":"disk full"}]\
            """;

    @Test
    void applyShowsEqualPlansOnceAndWaitsForTheWorkers(@TempDir Path folder) throws IOException {
        String changes = "[{\"kind\":\"ADDED\",\"subject\":\"microservice\",\"name\":\"press\"}]";
        aion.on("PUT /api/file?dryRun=false", 200, """
                {"changed":true,"changes":[{"kind":"ADDED","subject":"device","name":"press-1","key":"part"}],
                 "workers":[{"name":"press-1","changes":%s},{"name":"press-2","changes":%1$s}]}\
                """.formatted(changes))
                .on("GET /api/workers", 200, "[{\"name\":\"press-2\",\"state\":\"pending\"}]")
                .on("GET /api/workers", 200, REFUSED);

        CommandResult run = run(
                "apply", "-f", Files.writeString(folder.resolve("all.yml"), "a").toString());

        assertThat(run.out()).isEqualTo("on press-1, press-2:\n  + microservice press\n");
        assertThat(run.err()).contains("press-1: has its part", "press-2: refused (disk full)");
        assertThat(run.code()).isEqualTo(5);
    }

    @Test
    void devicesShowTheirPartAndWhyNot() {
        aion.on("GET /api/devices", 200, "[]").on("GET /api/workers", 200, REFUSED);

        assertThat(run("get", "devices").out())
                .contains("DEVICE   PART", "press-1  current  connects by itself")
                .endsWith("\npress-2: refused (disk full)\n");
    }

    @Test
    void aNewDeviceGetsItsNameBeforeItJoins() {
        aion.on("GET /api/services", 200, "[]")
                .on("PUT /api/file", 200, "{\"changed\":true}")
                .on("POST /api/trust", 200, "{\"name\":\"office\",\"manages\":true}");

        assertThat(run("device", "join", "CODE", "--manage", "--name", "press-1")
                        .code())
                .isZero();

        assertThat(aion.calls().get(1)).isEqualTo("PUT /api/file deviceName: \"press-1\"\nmicroservices: {}\n");
        assertThat(aion.calls().get(2)).startsWith("POST /api/trust ");
    }

    @Test
    void aNameDoesNotReplaceAFileWithMicroservices() {
        aion.on("GET /api/services", 200, "[{\"name\":\"press\"}]");

        CommandResult run = run("device", "join", "CODE", "--name", "press-1");

        assertThat(run.err()).contains("Write deviceName into it");
        assertThat(aion.calls()).containsExactly("GET /api/services");
    }

    @Test
    void anOlderAionCanNotBeAWorker() {
        aion.on("PUT /api/trust/office", 200, "{\"name\":\"office\",\"allowed\":[]}");

        CommandResult run = run("device", "allow", "office", "--manage");

        assertThat(run.code()).isEqualTo(5);
        assertThat(run.err()).contains("too old to be a worker");
    }
}
