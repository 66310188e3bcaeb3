package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl get picks}, which lists the log lines that AION has selected as important. {@code aion.on} stubs
 * the status and body of a request to a fake AION server.
 */
class PicksCommandTest extends CommandTest {

    @Test
    void getPicksListsImportantLogLinesWithTheirReason() {
        // The reason "before-end" marks the last error before a crash, and "rule" a match of a user's rule.
        aion.on("GET /api/picks", 200, """
            {"lines":5,"other":3,"picks":[
              {"last":"2026-11-22T11:59:18Z","count":6,"severity":"error","service":"reader",
               "reason":{"code":"before-end","values":{"times":6}},"text":"no such file: labels.onnx"},
              {"last":"2026-11-22T11:58:00Z","count":1,"severity":"warning","service":"door",
               "reason":{"code":"rule","values":{"rule":"a","text":"somebody is in"}},"text":"open"}]}\
            """);
        assertThat(run("get", "picks").out()).isEqualTo("""
            LAST                  TIMES  SEVERITY  SERVICE  REASON          TEXT
            2026-11-22T11:59:18Z      6  error     reader   before-end      no such file: labels.onnx
            2026-11-22T11:58:00Z      1  warning   door     somebody is in  open
            """);
    }
}
