package io.aion.ctl.command.trial;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import io.aion.ctl.trial.compare.Findings;
import io.aion.ctl.trial.compare.FindingsCollector;
import io.aion.ctl.trial.compare.FindingsJson;
import io.aion.ctl.trial.compare.FindingsText;
import java.time.Duration;
import java.time.Instant;

/**
 * The result that {@code aionctl try} prints.
 *
 * @param kanbanCount the number of recorded kanban that reached a microservice in the dry run. If no microservice ran,
 *     this is the number that the affected microservices would have received
 * @param skippedCount the number of kanban that were skipped because their files or payloads are gone
 * @param from the event time of the first recorded kanban
 * @param to the time up to which the recording is complete
 * @param elapsed the real time that the dry run took
 */
record TrialOutcome(
        long kanbanCount, long skippedCount, Instant from, Instant to, Duration elapsed, Findings findings) {

    void print(Env env, boolean asJson) {
        if (asJson) {
            env.println(JsonWriter.compact(Json.NULL.with("result", toJson())));
        } else {
            env.println(FindingsCollector.formatCount(kanbanCount) + " kanban covering "
                    + TimeText.duration(Duration.between(from, to)) + ", processed in " + TimeText.duration(elapsed)
                    + ". Nothing was applied.");
            if (skippedCount > 0) {
                env.println(FindingsCollector.formatCount(skippedCount)
                        + " more kanban were skipped, because their files or payloads no longer exist.");
            }
            FindingsText.lines(findings).forEach(line -> env.println(Table.printable(line)));
        }
        env.out().flush();
    }

    ExitCode exitCode() {
        if (findings.differs()) {
            return ExitCode.DIFFERENT;
        }
        return findings.untried().isEmpty() ? ExitCode.OK : ExitCode.UNTRIED;
    }

    private Json toJson() {
        return FindingsJson.of(findings)
                .with("kanban", kanbanCount)
                .with("leftOut", skippedCount)
                .with("from", from.toString())
                .with("to", to.toString())
                .with("tookMillis", elapsed.toMillis());
    }
}
