package io.aion.ctl.trial.compare;

import io.aion.ctl.json.Json;
import io.aion.ctl.trial.compare.Findings.Difference;
import io.aion.ctl.trial.compare.Findings.ExecutedService;
import io.aion.ctl.trial.compare.Findings.ObservedService;
import io.aion.ctl.trial.compare.Findings.OutputSummary;
import java.util.List;
import java.util.function.Function;

/**
 * Converts the {@link Findings} of a dry run to JSON for the web page ({@code api/trial.ts}) and for roll-outs
 * ({@code TrialResult}).
 */
public final class FindingsJson {

    private FindingsJson() {}

    /**
     * Returns the findings as a JSON object. "differs" says whether the change has any effect. "ran" lists the executed
     * microservices, "watched" the observed ones, and "untried" those for which the dry run is inconclusive. Within an
     * entry, "givenUp" lists the dead letters.
     */
    public static Json of(Findings findings) {
        return Json.NULL
                .with("differs", new Json.Bool(findings.differs()))
                .with("ran", toArray(findings.executed(), FindingsJson::executedToJson))
                .with("watched", toArray(findings.observed(), FindingsJson::observedToJson))
                .with("untried", toArray(findings.untried(), FindingsJson::untriedToJson));
    }

    private static Json executedToJson(ExecutedService service) {
        OutputSummary outputs = service.outputs();
        return Json.NULL
                .with("name", service.name())
                .with("summary", FindingsText.summary(outputs))
                .with("received", service.inputCount())
                .with("finished", outputs.recordedCount())
                .with("wouldFinish", outputs.simulatedCount())
                .with("differences", toArray(outputs.differences(), FindingsJson::differenceToJson))
                .with("givenUp", toArray(outputs.deadLetters(), FindingsJson::differenceToJson))
                .with("gaveUpBefore", service.deadLetteredBefore())
                .with("notCompared", outputs.skippedCount())
                .with("tookMicros", outputs.recordedMeanTime().toNanos() / 1_000)
                .with("wouldTakeMicros", outputs.simulatedMeanTime().toNanos() / 1_000)
                .with("timeline", toArray(outputs.timeline(), FindingsJson::bucketToJson));
    }

    private static Json differenceToJson(Difference difference) {
        return Json.NULL
                .with("type", difference.kind().type().name())
                .with("subject", difference.kind().subject())
                .with("earlier", difference.kind().previousKey())
                .with("count", difference.count())
                .with("first", difference.firstTime().toString())
                .with("example", difference.example());
    }

    private static Json bucketToJson(Timeline.TimeBucket bucket) {
        return Json.NULL
                .with("first", bucket.firstTime().toString())
                .with("last", bucket.lastTime().toString())
                .with("same", bucket.unchanged())
                .with("gone", bucket.removed())
                .with("added", bucket.added());
    }

    private static Json observedToJson(ObservedService service) {
        return Json.NULL
                .with("name", service.name())
                .with("got", service.recordedInputs())
                .with("wouldGet", service.simulatedInputs())
                .with("changedProgram", new Json.Bool(service.isBlockedProgram()))
                .with("givenUp", toArray(service.deadLetters(), FindingsJson::differenceToJson))
                .with("gaveUpBefore", service.deadLetteredBefore());
    }

    private static Json untriedToJson(UntriedService service) {
        return Json.NULL
                .with("name", service.name())
                .with("reason", service.reason().name())
                .with("text", service.reason().text());
    }

    private static <T> Json toArray(List<T> items, Function<T, Json> converter) {
        return new Json.Arr(items.stream().map(converter).toList());
    }
}
