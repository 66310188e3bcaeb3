package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the aionctl commands for transfers: messages (kanban) and their files on the way to another device.
 * {@code aion.on} stubs a response of a fake AION server; stubs for the same request answer in order, and the last
 * repeats. Exit code 5 means not found.
 */
class TransferCommandsTest extends CommandTest {

    /**
     * A running ("crossing") transfer to edge-2, and a paused link to edge-3. "done" is in bytes, "rate" in bytes per
     * second, and "left" in seconds.
     */
    private static final String TRANSFERS = """
            [{"device":"edge-2","state":"crossing","why":"","queued":12,"limit":null,"rate":12000000,"transfers":[
              {"kanban":"k1","flow":"k1","service":"recorder","number":1,"direction":"out","files":3,"bytes":1000000000,
               "done":52000000,"rate":12000000,"left":79,"since":"2026-11-22T11:59:18Z","why":""}]},
             {"device":"edge-3","state":"paused","why":"paused by an operator","queued":null,"limit":500000,"rate":0,
              "transfers":[]}]\
            """;

    @Test
    void getTransfersShowsProgressAndWhyKanbanWait() {
        aion.on("GET /api/transfers", 200, TRANSFERS);
        assertThat(run("get", "transfers").out()).isEqualTo("""
                DEVICE  STATE     WAITING  KANBAN  SERVICE             FILES    SIZE  DONE     RATE  LEFT  WHY
                edge-2  crossing       12                                                   12 MB/s
                                           k1      out for recorder-1      3  1.0 GB   5 %  12 MB/s   79s
                edge-3  paused          -                                                     0 B/s        paused by an operator
                """);
        assertThat(run("get", "transfers", "edge-3").out()).doesNotContain("edge-2");
        assertThat(run("get", "transfers", "-o", "json").out()).contains("\"queued\" : 12");
    }

    @Test
    void watchWithoutATerminalPrintsOnlyChanges() {
        aion.on("GET /api/transfers", 200, TRANSFERS)
                .on("GET /api/transfers", 200, TRANSFERS)
                .on("GET /api/transfers", 200, TRANSFERS.replace("\"done\":52000000", "\"done\":990000000"));
        // Closing the output after four lines ends the watch.
        String out = head(4, "get", "transfers", "--watch", "--every", "10ms", "--for", "60s")
                .out();
        assertThat(out).isEqualTo("""
                edge-2 crossing, waiting 12
                edge-2 kanban k1 out for recorder-1, 5 % of 1.0 GB, 12 MB/s, 79s left
                edge-3 paused: paused by an operator
                edge-2 kanban k1 out for recorder-1, 99 % of 1.0 GB, 12 MB/s, 79s left
                """);
    }

    @Test
    void pausesResumesAndCancels() {
        aion.on("PUT /api/transfers/edge-2", 204, "")
                .on("GET /api/transfers", 200, TRANSFERS)
                .on("DELETE /api/transfers/edge-2/k1", 204, "");
        assertThat(run("transfer", "pause", "edge-2").out()).isEqualTo("paused edge-2\n");
        assertThat(run("transfer", "resume", "edge-2").out()).isEqualTo("resumed edge-2\n");
        assertThat(run("transfer", "cancel", "k1").out()).isEqualTo("cancelled k1 for edge-2\n");
        assertThat(run("transfer", "cancel", "k2").code()).isEqualTo(5);
        assertThat(run("transfer", "pause", "edge-9").code()).isEqualTo(5);
        assertThat(aion.calls())
                .contains(
                        "PUT /api/transfers/edge-2 {\"paused\":true}",
                        "PUT /api/transfers/edge-2 {\"paused\":false}",
                        "DELETE /api/transfers/edge-2/k1",
                        // The kanban may be queued for the paused device.
                        "DELETE /api/transfers/edge-3/k2");
    }
}
