package io.aion.ctl.trial.compare;

import io.aion.ctl.json.Json;
import io.aion.ctl.trial.compare.Findings.Difference;
import io.aion.ctl.trial.compare.Findings.ExecutedService;
import io.aion.ctl.trial.compare.Findings.ObservedService;
import io.aion.ctl.trial.compare.Findings.Outputs;
import java.util.List;
import java.util.function.Function;

/**
 * Converts the {@link Findings} of a dry run to JSON for the web page ({@code api/trial.ts}) and for roll-outs
 * ({@code TrialResult}).
 */
public final class FindingsJson {

    private FindingsJson() {}

    /** Returns an object with the fields "differs", "ran", "watched" and "untried". */
    public static Json of(Findings findings) {
        return Json.NULL
                .with("differs", new Json.Bool(findings.differs()))
                .with("ran", list(findings.ran(), FindingsJson::ran))
                .with("watched", list(findings.watched(), FindingsJson::watched))
                .with("untried", list(findings.untried(), FindingsJson::untried));
    }

    private static Json ran(ExecutedService ran) {
        Outputs outputs = ran.outputs();
        return Json.NULL
                .with("name", Json.of(ran.name()))
                .with("summary", Json.of(FindingsText.summary(outputs)))
                .with("received", Json.of(ran.received()))
                .with("finished", Json.of(outputs.finished()))
                .with("wouldFinish", Json.of(outputs.wouldFinish()))
                .with("differences", list(outputs.differences(), FindingsJson::difference))
                .with("givenUp", list(outputs.givenUp(), FindingsJson::difference))
                .with("gaveUpBefore", Json.of(ran.gaveUpBefore()))
                .with("notCompared", Json.of(outputs.notCompared()))
                .with("tookMicros", Json.of(outputs.took().toNanos() / 1_000))
                .with("wouldTakeMicros", Json.of(outputs.wouldTake().toNanos() / 1_000))
                .with("timeline", list(outputs.timeline(), FindingsJson::mark));
    }

    private static Json difference(Difference group) {
        return Json.NULL
                .with("type", Json.of(group.kind().type().name()))
                .with("subject", Json.of(group.kind().subject()))
                .with("earlier", Json.of(group.kind().earlier()))
                .with("count", Json.of(group.count()))
                .with("first", Json.of(group.first().toString()))
                .with("example", Json.of(group.example()));
    }

    private static Json mark(Timeline.Mark mark) {
        return Json.NULL
                .with("first", Json.of(mark.first().toString()))
                .with("last", Json.of(mark.last().toString()))
                .with("same", Json.of(mark.same()))
                .with("gone", Json.of(mark.gone()))
                .with("added", Json.of(mark.added()));
    }

    private static Json watched(ObservedService service) {
        return Json.NULL
                .with("name", Json.of(service.name()))
                .with("got", Json.of(service.got()))
                .with("wouldGet", Json.of(service.wouldGet()))
                .with("changedProgram", new Json.Bool(service.changedProgram()))
                .with("givenUp", list(service.givenUp(), FindingsJson::difference))
                .with("gaveUpBefore", Json.of(service.gaveUpBefore()));
    }

    private static Json untried(UntriedService service) {
        return Json.NULL
                .with("name", Json.of(service.name()))
                .with("reason", Json.of(service.reason().name()))
                .with("text", Json.of(service.reason().text()));
    }

    private static <T> Json list(List<T> items, Function<T, Json> json) {
        return new Json.Arr(items.stream().map(json).toList());
    }
}
