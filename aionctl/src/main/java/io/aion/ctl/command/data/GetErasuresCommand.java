package io.aion.ctl.command.data;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists completed and pending erasures. */
@Command(
        name = "erasures",
        description =
                "Lists completed and pending erasures of personal data, both automatic (on expiry) and requested.")
public final class GetErasuresCommand extends ShowCommand {

    @Override
    protected Json fetch(AionApi api) {
        return api.get("/api/erasures");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        // Per erasure: "asked" and "done" are the times of request and completion, "what" describes the selected data,
        // "gone" has the erased amounts, and "waits" lists the reasons why some data remains.
        Table table = new Table("ASKED", "WHAT", "DONE", "GONE", "NOT YET");
        for (Json erasure : response.items("erasures")) {
            table.addRow(
                    erasure.text("asked"),
                    erasure.text("what"),
                    erasure.at("done").isNull() ? "no" : erasure.text("done"),
                    ErasureSummary.format(erasure.at("gone")),
                    pendingReasons(erasure));
        }
        // "terms" lists the retention periods that services.yml sets. AION continuously erases the data that is older.
        for (Json retention : response.items("terms")) {
            String period = TimeText.duration(
                    Duration.ofSeconds((long) retention.at("keepSeconds").number(0)));
            table.addRow(
                    "services.yml",
                    "service " + retention.text("service") + " after " + period,
                    "goes on",
                    ErasureSummary.format(retention.at("gone")),
                    pendingReasons(retention));
        }
        return table.linesOr("none", width);
    }

    private static String pendingReasons(Json entry) {
        return String.join("; ", entry.at("waits").texts());
    }
}
