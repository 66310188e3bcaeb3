package io.aion.avis.logs.lines;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the severity of a log line is detected from its text. */
class LevelDetectorTest {

    @Test
    void detectsTheLevelInCommonLogFormats() {
        Map<String, LineLevel> lines = Map.ofEntries(
                Map.entry("2026-01-31 10:20:30,123 ERROR camera: no frame", LineLevel.ERROR),
                Map.entry("2026-01-31 10:20:30,123 - camera - WARNING - no frame", LineLevel.WARNING),
                Map.entry("ERROR:root:no frame", LineLevel.ERROR),
                Map.entry("Traceback (most recent call last):", LineLevel.ERROR),
                Map.entry("2026-01-31T10:20:30.123Z  INFO 7 --- [aion] [main] o.s.Boot : Started", LineLevel.INFO),
                Map.entry("10:20:30.123 [http-nio-8080-exec-1] DEBUG io.aion.Main -- text", LineLevel.DEBUG),
                Map.entry("Exception in thread \"main\" java.lang.Error", LineLevel.ERROR),
                Map.entry("time=2026-01-31T10:20:30Z level=warn msg=\"an ERROR was there\"", LineLevel.WARNING),
                Map.entry("{\"level\":\"error\",\"msg\":\"x\"}", LineLevel.ERROR),
                // In pino, level 30 is info.
                Map.entry("{\"level\":30,\"time\":1769854830123,\"msg\":\"x\"}", LineLevel.INFO),
                Map.entry("2026/01/31 10:20:30 [error] 12#12: *1 open() failed", LineLevel.ERROR),
                Map.entry("E0131 10:20:30.123456       1 main.go:7] x", LineLevel.ERROR),
                Map.entry("warn: low light", LineLevel.WARNING),
                Map.entry("[WARN] low light", LineLevel.WARNING),
                Map.entry("1:M 31 Jan 2026 10:20:30.123 * Ready", LineLevel.NONE),
                Map.entry("an error: the usual one", LineLevel.NONE),
                Map.entry("read INFO.txt and error.log", LineLevel.NONE),
                Map.entry("", LineLevel.NONE));
        lines.forEach(
                (line, level) -> assertThat(LevelDetector.detect(line)).as(line).isEqualTo(level));
    }

    /** {@code ~} stands for the escape character. */
    @Test
    void detectsTheLevelDespiteColourCodes() {
        Map<String, LineLevel> lines = Map.ofEntries(
                Map.entry("~[31merror~[39m: winston", LineLevel.ERROR),
                Map.entry(
                        "~[2m2026-01-31T10:20:30.1Z~[0m ~[33m WARN~[0m ~[2mscale~[0m~[2m:~[0m tracing",
                        LineLevel.WARNING),
                Map.entry(
                        "~[32m2026-01-31 10:20:30.123~[0m | ~[31m~[1mERROR   ~[0m | ~[36mmain~[0m - loguru",
                        LineLevel.ERROR),
                Map.entry("~[2m2026-01-31 10:20:30~[0m [~[31m~[1merror    ~[0m] ~[1mstructlog~[0m", LineLevel.ERROR),
                Map.entry("~[31mERRO~[0m[0000] logrus ~[31mport~[0m=2", LineLevel.ERROR),
                Map.entry("~[90m10:20AM~[0m ~[33mWRN~[0m zerolog", LineLevel.WARNING),
                Map.entry("[10:20:30.123] ~[31mERROR~[39m (7): ~[36mpino-pretty~[39m", LineLevel.ERROR),
                Map.entry("~[31m[Nest] 7  - ~[39m01/31/2026, 10:20:30 AM ~[31m  ERROR~[39m nest", LineLevel.ERROR),
                Map.entry("~[41m~[30mfail~[39m~[22m~[49m: Scale.Port[0]", LineLevel.ERROR),
                Map.entry("~[38;5;196m~[KERROR~(B~[m tput", LineLevel.ERROR),
                Map.entry("{\"level\":\"\\u001b[31merror\\u001b[39m\",\"message\":\"x\"}", LineLevel.ERROR),
                Map.entry("~[31mno level~[0m", LineLevel.NONE));
        lines.forEach((line, level) -> assertThat(LevelDetector.detect(line.replace('~', '\u001B')))
                .as(line)
                .isEqualTo(level));
    }
}
