package io.aion.ctl.command.data;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import java.time.Duration;
import java.util.ArrayList;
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
        List<Json> rows = new ArrayList<>(response.items("erasures"));
        // "terms" lists the retention periods that services.yml sets. AION continuously erases the data that is older.
        for (Json retention : response.items("terms")) {
            String period = TimeText.duration(Duration.ofSeconds((long) retention.number("keepSeconds")));
            rows.add(retention
                    .with("asked", "services.yml")
                    .with("what", "service " + retention.text("service") + " after " + period)
                    .with("done", "goes on"));
        }
        return new Table(rows)
                .column("ASKED", "asked")
                .column("WHAT", "what")
                .column("DONE", row -> row.at("done").isNull() ? "no" : row.text("done"))
                .column("GONE", row -> ErasureSummary.format(row.at("gone")))
                .column("NOT YET", row -> String.join("; ", row.texts("waits")))
                .linesOr("none", width);
    }
}
