package io.aion.fleet.health;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.Notices;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the trouble in answers that need no memory of earlier ones. A missing field throws, so that it does not read as well. */
final class DeviceFindings {

    private static final int HOURS_OF_WARNING = 24;

    /** A part with an error hides {@code away} in the state. A connected worker reports every few seconds. */
    private static final long AWAY_AFTER_MS = 30_000;

    private static final Set<String> WITHOUT_PART = Set.of("refused", "held", "removed");

    /** By the path of the call. */
    static final Map<String, Function<JsonNode, Stream<DeviceTrouble>>> OF_CALLS = Map.of(
            "/api/topology",
            DeviceFindings::topology,
            "/api/sweeps/disk",
            answer -> answer.required("disks").valueStream().flatMap(DeviceFindings::disk),
            "/api/kanban/lag",
            DeviceFindings::lag,
            "/api/board/rules/trouble",
            answer -> answer.valueStream().flatMap(DeviceFindings::rule).limit(1),
            "/api/pages",
            answer -> answer.valueStream().flatMap(DeviceFindings::page),
            "/api/rollout",
            DeviceFindings::rollout,
            "/api/workers",
            answer -> answer.valueStream().flatMap(DeviceFindings::worker));

    private DeviceFindings() {}

    static Stream<DeviceTrouble> cycles(JsonNode board) {
        return board.required("cycles")
                .valueStream()
                .filter(cycle -> cycle.required("belowGoal").asBoolean(false))
                .map(cycle -> PipelineTrouble.CYCLE.about(
                        text(cycle, "service"),
                        text(cycle, "onTime") + " % are on time, and the goal is " + text(cycle, "goal") + " %"));
    }

    /** @param byService the answer to {@code GET /api/dead/by/service} */
    static Stream<DeviceTrouble> parked(JsonNode byService) {
        return byService
                .propertyStream()
                .map(one -> PipelineTrouble.DEAD.about(
                        one.getKey(),
                        "'aionctl dead list' shows " + text(one.getValue(), "count") + ". The last reason: "
                                + text(one.getValue(), "reason")));
    }

    static DeviceTrouble notice(Notices.Notice notice) {
        String[] name = notice.name().split("\\.", 2);
        PipelineTrouble kind = PipelineTrouble.ofCode(name[0]);
        String subject = kind == PipelineTrouble.OTHER ? notice.name() : name.length > 1 ? name[1] : "";
        return new DeviceTrouble(
                kind.code(),
                "",
                subject,
                kind.headline(subject),
                PipelineTrouble.shortened(notice.text()),
                kind.isEvent() ? notice.written().toString() : "");
    }

    static Stream<DeviceTrouble> topology(JsonNode answer) {
        return when(!text(answer, "alarm").isEmpty(), PipelineTrouble.BLOCKED.about("", text(answer, "alarm")));
    }

    private static Stream<DeviceTrouble> disk(JsonNode disk) {
        if (disk.required("staysFull").asBoolean(false)) {
            return Stream.of(PipelineTrouble.DISK.about("", "the rules of the data-sweeper let too few files go"));
        }
        JsonNode hours = disk.required("hoursUntilFull");
        return when(
                hours.isNumber() && hours.asDouble() <= HOURS_OF_WARNING,
                PipelineTrouble.DISK_FILLS.about("", "'aionctl sweep plan' shows which files stay"));
    }

    /** Each rule says for itself that it can't judge. This names the cause that they share. */
    private static Stream<DeviceTrouble> rule(JsonNode rule) {
        return when(
                text(rule, "cause").equals("NO_STATE"),
                PipelineTrouble.UNKNOWN.about("", "Redis does not keep the states of the rules"));
    }

    private static Stream<DeviceTrouble> lag(JsonNode lag) {
        return when(
                lag.required("behind").asBoolean(false), PipelineTrouble.LOG_BEHIND.about("", text(lag, "message")));
    }

    private static Stream<DeviceTrouble> page(JsonNode page) {
        return when(
                !text(page, "problem").isEmpty(),
                PipelineTrouble.PAGE.about("page " + text(page, "name"), text(page, "problem")));
    }

    private static Stream<DeviceTrouble> rollout(JsonNode rollout) {
        return when(
                text(rollout, "state").equals("stopped"), PipelineTrouble.ROLLOUT.about("", text(rollout, "summary")));
    }

    static Stream<DeviceTrouble> worker(JsonNode worker) {
        String name = text(worker, "name");
        String state = text(worker, "state");
        if (state.equals("away") || worker.required("ageMs").asLong(0) > AWAY_AFTER_MS) {
            return Stream.of(PipelineTrouble.AWAY
                    .about("", "its master hears nothing from it; check its power and its network")
                    .on(name));
        }
        return Stream.concat(
                        when(WITHOUT_PART.contains(state), PipelineTrouble.NO_PART.about("", text(worker, "why"))),
                        reported(worker.required("health")))
                .map(trouble -> trouble.on(name));
    }

    /** A worker of an older version names only its worst trouble. */
    private static Stream<DeviceTrouble> reported(JsonNode health) {
        if (health.isNull()) {
            return Stream.empty();
        }
        if (health.path("troubles").isEmpty()) {
            PipelineTrouble worst = PipelineTrouble.ofCode(text(health, "trouble"));
            PipelineTrouble kind = worst == PipelineTrouble.GIVES_UP ? PipelineTrouble.DEAD : worst;
            return when(kind != PipelineTrouble.NONE, kind.about(text(health, "service"), text(health, "reason")));
        }
        return health.path("troubles")
                .valueStream()
                .filter(one -> text(one, "worker").isEmpty())
                .map(one -> new DeviceTrouble(
                        text(one, "code"),
                        "",
                        text(one, "subject"),
                        text(one, "text"),
                        text(one, "reason"),
                        text(one, "at")));
    }

    private static Stream<DeviceTrouble> when(boolean holds, DeviceTrouble trouble) {
        return holds ? Stream.of(trouble) : Stream.empty();
    }

    private static String text(JsonNode node, String field) {
        return node.required(field).asString("");
    }
}
