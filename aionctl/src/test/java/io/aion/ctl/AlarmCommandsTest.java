package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AlarmCommandsTest extends CommandTest {

    @Test
    void masterListsAlarmsOfAllDevicesByUrgencyAndNamesAnUnreachableDevice() {
        aion.on("GET /api/workers/*/api/board/alarms?all=true", 200, """
                [{"device":"office","status":200,"body":[
                  {"service":"door","state":"raised","priority":"high","text":"Open","by":{},"seen":{"user":"bo"}},
                  {"service":"warm","state":"shelved","priority":"high","text":"Warm","by":{"fridge":7},"seen":{"user":"ann"},
                   "shelved":{"until":"2026-11-22T14:00:00.000Z","reason":"Repair"}}]},
                 {"device":"older","status":200,"body":[{"service":"silent","text":"No values","by":{}}]},
                 {"device":"shop-2","status":503,"problem":"shop-2 is away"}]""");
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
