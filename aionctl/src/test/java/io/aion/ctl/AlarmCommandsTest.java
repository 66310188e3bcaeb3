package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl get alarms} on a master, a device that manages other devices (workers). {@code aion.on} stubs
 * the status and body of a request to a fake AION server. A path below {@code /api/workers/*} returns one response per
 * device.
 */
class AlarmCommandsTest extends CommandTest {

    @Test
    void masterListsAlarmsOfAllDevicesByUrgencyAndNamesAnUnreachableDevice() {
        // "by" identifies the machine, "seen" is the acknowledgement, and "shelved" means suppressed for a time. The
        // device "older" sends no state or priority.
        aion.on("GET /api/workers/*/api/board/alarms?all=true", 200, """
                [{"device":"office","status":200,"body":[
                  {"service":"door","state":"raised","priority":"high","text":"Open","by":{},"seen":{"user":"bo"}},
                  {"service":"warm","state":"shelved","priority":"high","text":"Warm","by":{"fridge":7},"seen":{"user":"ann"},
                   "shelved":{"until":"2026-11-22T14:00:00.000Z","reason":"Repair"}}]},
                 {"device":"older","status":200,"body":[{"service":"silent","text":"No values","by":{}}]},
                 {"device":"shop-2","status":503,"problem":"shop-2 is away"}]""");
        // A "blind" alarm limit cannot be checked, because valid readings are missing.
        aion.on("GET /api/workers/*/api/board/coverage", 200, """
                [{"device":"office","status":200,"body":[{"service":"plant","limits":5000,"checked":4999,
                  "blind":[{"machine":"p1","tag":"heat","limits":1,"reason":"no valid value"}]}]},
                 {"device":"older","status":404}]""");

        CommandResult result = run("get", "alarms");

        assertThat(result.out().replaceAll(" +", " "))
                .containsSubsequence(
                        "older silent - raised normal",
                        "office door - raised high",
                        "office warm 7 shelved high",
                        "ann Warm (until 2026-11-22T14:00:00.000Z: Repair)",
                        "office plant: 4,999 of 5,000 limits are checked",
                        "p1 heat 1 no valid value");
        assertThat(result.err()).contains("shop-2 is away");
    }
}
