package io.aion.ctl.command.trial;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.output.Ages;
import io.aion.ctl.output.Table;
import io.aion.ctl.trial.compare.Findings;
import io.aion.ctl.trial.compare.FindingsJson;
import io.aion.ctl.trial.compare.FindingsText;
import io.aion.ctl.trial.compare.Report;
import java.time.Duration;
import java.time.Instant;

/**
 * The result that {@code aionctl try} prints.
 *
 * @param kanban the number of recorded kanban that reached a microservice in the dry run. If no microservice ran, the
 *     number that the affected microservices would have received
 * @param leftOut the number of kanban that were skipped because their files or payloads are gone
 * @param from the event time of the first recorded kanban
 * @param to the time up to which the recording is complete
 * @param took the real time that the dry run took
 */
record TrialOutcome(long kanban, long leftOut, Instant from, Instant to, Duration took, Findings findings) {

    void print(Env env, boolean asJson) {
        if (asJson) {
            env.println(JsonWriter.line(Json.NULL.with("result", json())));
        } else {
            env.println(Report.number(kanban) + " kanban of " + Ages.of(Duration.between(from, to)) + ", tried in "
                    + Ages.of(took) + ". Nothing is applied.");
            if (leftOut > 0) {
                env.println(Report.number(leftOut) + " more are left out, because their files or payloads are gone.");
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

    private Json json() {
        return FindingsJson.of(findings)
                .with("kanban", Json.of(kanban))
                .with("leftOut", Json.of(leftOut))
                .with("from", Json.of(from.toString()))
                .with("to", Json.of(to.toString()))
                .with("tookMillis", Json.of(took.toMillis()));
    }
}
