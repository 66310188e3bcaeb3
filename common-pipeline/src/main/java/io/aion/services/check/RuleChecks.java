package io.aion.services.check;

import io.aion.catalog.Trait;
import io.aion.kanban.Kanban;
import io.aion.rules.InvalidSettingsException;
import io.aion.rules.LimitTable;
import io.aion.rules.Rule;
import io.aion.rules.RuleContext;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.SourceGraph;
import io.aion.services.Spelling;
import io.aion.services.shape.ParsedItem;
import io.aion.text.TimeSpans;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.TreeSet;

/**
 * Validates rules, which are built-in microservices such as {@code alarm} and {@code window} that run inside AION. It
 * parses their settings with the code that runs them, and rejects keys that apply only to programs.
 */
public final class RuleChecks implements ServicesCheck {

    private static final String READY_MADE_KEY = "readyMade";
    /** The setting that makes a window send interim results, and the connection key of those results. */
    private static final String SO_FAR = "soFar";

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    /** A fixed time, so that a warning does not depend on the date. */
    private static final Instant OFFSET_SAMPLE = Instant.parse("2027-01-01T00:00:00Z");

    private static final List<String> PROGRAM_ONLY_KEYS = List.of(
            "command",
            "env",
            "interval",
            "stopTimeout",
            "ports",
            "volumeMountPathList",
            "resources",
            "runtimeClass",
            "gpu",
            "supplementalGroups",
            "traced");

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        checkTimeZone(draft, faults);
        SourceGraph graph = new SourceGraph(draft.file());
        for (Microservice service : draft.file().microservices().values()) {
            if (service.isRule()) {
                checkSettings(draft, graph, service, faults);
                checkProgramKeys(draft, service, faults);
            }
            service.nextService().forEach((key, targets) -> {
                for (int i = 0; i < targets.size(); i++) {
                    if (isSchedule(draft, targets.get(i))) {
                        faults.error(
                                draft.positionOf(service, "nextService", key, i),
                                "'" + targets.get(i).name() + "' is a schedule, which does not accept kanban",
                                "send directly to the microservice in the schedule's 'nextService'");
                    }
                }
            });
        }
    }

    private static void checkSettings(ServicesDraft draft, SourceGraph graph, Microservice service, Faults faults) {
        ReadyMade builtIn = service.readyMade().orElseThrow();
        try {
            RuleContext context = draft.file().ruleContext(service, LimitTable.NONE, graph);
            Rule.warnings(builtIn.name(), builtIn.settings(), context)
                    .forEach(problem ->
                            faults.warning(position(draft, service, problem), problem.message(), problem.hint()));
            if (draft.isValid(service, READY_MADE_KEY) && draft.isValid(service, "nextService")) {
                checkConnectionKeys(draft, service, Rule.of(builtIn.name(), builtIn.settings(), context), faults);
            }
            checkMidnight(draft, service, faults);
            graph.mixingWarning(service)
                    .ifPresent(warning -> faults.warning(
                            draft.keyPositionOf(service, READY_MADE_KEY), warning.message(), warning.hint()));
        } catch (InvalidSettingsException e) {
            e.problems()
                    .forEach(problem ->
                            faults.error(position(draft, service, problem), problem.message(), problem.hint()));
        }
        builtIn.scalarValues().forEach((path, text) -> {
            if (text.contains("${secret:")) {
                faults.error(
                        draft.keyPositionOf(service, READY_MADE_KEY),
                        "'" + path + "' refers to a secret, but rules can't use secrets",
                        "");
            }
        });
    }

    /** Warns if the windows that feed a local day, which are aligned to UTC, span its midnight. */
    private static void checkMidnight(ServicesDraft draft, Microservice daily, Faults faults) {
        String ownZone = daily.setting("timeZone");
        if (lengthOf(daily) != DAY_MILLIS
                || (ownZone.isEmpty() && draft.file().timeZone().isEmpty())) {
            return;
        }
        ZoneId zone = ownZone.isEmpty() ? draft.file().timeZone().orElseThrow() : ZoneId.of(ownZone);
        long offsetMillis = 1_000L * zone.getRules().getOffset(OFFSET_SAMPLE).getTotalSeconds();
        new SourceGraph(draft.file())
                .senders(daily).stream()
                        .filter(sender -> lengthOf(sender) > 0
                                && lengthOf(sender) < DAY_MILLIS
                                && offsetMillis % lengthOf(sender) != 0)
                        .forEach(sender -> faults.warning(
                                draft.keyPositionOf(daily, READY_MADE_KEY),
                                "a window of '%s' spans midnight in %s, so '%s' counts a part of each day in the next"
                                        .formatted(sender.name(), zone, daily.name()),
                                "give '%s' a 'cron' line in place of 'every'".formatted(sender.name())));
    }

    /** Returns a window's {@code every} in milliseconds, or 0. */
    private static long lengthOf(Microservice service) {
        return TimeSpans.tryParse(service.isWindow() ? service.setting("every") : "", "")
                .map(Duration::toMillis)
                .orElse(0L);
    }

    /** Returns the position in the file of a problem within a rule's setting. */
    private static FilePosition position(
            ServicesDraft draft, Microservice service, InvalidSettingsException.Problem problem) {
        FilePosition valuePosition = draft.positionOfSetting(service, problem.path());
        String text = service.scalarSettings().getOrDefault(String.join(".", problem.path()), "");
        // The column within a multi-line value is unknown.
        return new FilePosition(
                valuePosition.line(), valuePosition.column() + (text.contains("\n") ? 0 : problem.offset()));
    }

    /**
     * Warns about routes for keys that the rule never sends, and requires a separate route for a window's interim
     * results.
     */
    private static void checkConnectionKeys(ServicesDraft draft, Microservice service, Rule rule, Faults faults) {
        ReadyMade builtIn = service.readyMade().orElseThrow();
        for (String key : service.nextService().keySet()) {
            if (!key.equals(Kanban.DEFAULT_KEY) && !rule.canSendKey(key)) {
                faults.warning(
                        draft.keyPositionOf(service, "nextService", key),
                        "'" + service.name() + "' never sends kanban with the connection key '" + key + "'",
                        "docs/ready-made/" + builtIn.name() + ".md lists its keys");
            }
        }
        if (builtIn.settings().containsKey(SO_FAR)
                && !service.nextService().isEmpty()
                && !service.nextService().containsKey(SO_FAR)) {
            faults.error(
                    draft.keyPositionOf(service, "nextService"),
                    "'" + service.name()
                            + "' also sends interim results with the connection key 'soFar'. They need their own route, so that they are not mistaken for final results",
                    "add that key to 'nextService', as in: soFar: [{name: display}], or soFar: []");
        }
    }

    /** Reports an unknown time zone. In that case the parsed model has no zone, although the file has the key. */
    private static void checkTimeZone(ServicesDraft draft, Faults faults) {
        if (draft.file().timeZone().isEmpty()
                && draft.root().fields().get("timeZone") instanceof ParsedItem.Field field
                && field.value() instanceof ParsedItem.Leaf leaf) {
            String hint = Spelling.hint(
                    leaf.value().toString(),
                    new TreeSet<>(ZoneId.getAvailableZoneIds()),
                    "as in: Asia/Tokyo, Europe/Berlin or UTC");
            faults.errorIfNew(leaf.position(), "'timeZone' is not the name of a time zone", hint);
        }
    }

    private static void checkProgramKeys(ServicesDraft draft, Microservice service, Faults faults) {
        for (String key : PROGRAM_ONLY_KEYS) {
            if (draft.hasKey(service, key)) {
                faults.error(
                        draft.keyPositionOf(service, key),
                        "'" + service.name() + "' is a rule, and has no program that could use '" + key + "'",
                        "remove '" + key + "'");
            }
        }
        if (!service.always() || !service.startup()) {
            String key = service.always() ? "startup" : "always";
            faults.error(draft.keyPositionOf(service, key), "a rule always runs", "remove '" + key + "'");
        }
    }

    /** Returns whether the target is a local {@code schedule}, the only rule that is a source of kanban. */
    private static boolean isSchedule(ServicesDraft draft, Microservice.Next target) {
        return target.device().isEmpty()
                && draft.file()
                        .hasMicroservice(target.name(), service -> service.isRule() && service.has(Trait.SOURCE));
    }
}
