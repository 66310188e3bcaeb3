package io.aion.services.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ParsedServices;
import io.aion.services.parser.ServicesParser;
import io.aion.services.split.ServicesSplitter;
import io.aion.services.split.Worker;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests unknown keys in services.yml that users may guess, such as {@code if} or {@code schedule}. Most unknown keys
 * get a warning, but these are errors, because ignoring them would change what the user meant. An error leaves
 * {@code file()} empty.
 */
class GuessedKeysTest {

    @Test
    void unknownKeyThatImpliesRoutingIsAnErrorWithAdvice() {
        Map.of(
                        "nextService: {default: [{name: b, if: x > 1}]}", "compute: {where",
                        "nextService: {default: [{name: b, weight: 3}]}", "name, pattern, device and priority",
                        "nextService: {default: [{name: b, nextDevice: c}]}", "did you mean device?",
                        "schedule: 0 6 * * *", "schedule: {cron",
                        "rate_limit: 1/s", "'window'",
                        "Enabled: no", "comment it out",
                        "inputs: [b]", "nextService: {default",
                        "on-error: b", "dead-letter queue",
                        "mqtt: {url: x}", "below 'readyMade'")
                .forEach((entry, advice) -> {
                    ParsedServices parsed = ServicesParser.parse(file(entry), "services.yml");
                    assertThat(parsed.file()).as(entry).isEmpty();
                    assertThat(parsed.faults().getFirst().hint()).as(entry).contains(advice);
                });
    }

    @Test
    void guessedKeyIsRecognizedAsAWordOfALongerKey() {
        for (String entry :
                List.of("runWhen: x > 1", "only_if: x > 1", "cron-expression: 0 6 * * *", "throttleMs: 9")) {
            assertThat(ServicesParser.parse(file(entry), "services.yml").file())
                    .as(entry)
                    .isEmpty();
        }
        for (String entry : List.of("schedulerName: a", "x-schedule: daily", "notify: a")) {
            assertThat(ServicesParser.parse(file(entry), "services.yml").file())
                    .as(entry)
                    .isPresent();
        }
    }

    @Test
    void aNoteOnAnEdgeIsOnlyAWarning() {
        assertThat(ServicesParser.parse(file("nextService: {default: [{name: b, description: all}]}"), "services.yml")
                        .file())
                .isPresent();
    }

    /** A stored revision must stay readable, also when it is split into a file for each device (worker). */
    @Test
    void acceptedRevisionWithAGuessedKeyStillParsesAndSplits() {
        byte[] content = file("targetNode: press\n    schedule: 0 6 * * *");
        List<Worker> workers = List.of(Worker.ofOriginal("press", "office").orElseThrow());

        assertThat(ServicesParser.parseAccepted(content, "services.yml").file()).isPresent();
        assertThat(ServicesSplitter.splitAccepted(content, "services.yml", workers, Set.of())
                        .masterFile())
                .isPresent();
    }

    /** Returns a services.yml whose microservice "a" has this entry. */
    private static byte[] file(String entry) {
        return ("microservices:\n  a:\n    " + entry + "\n  b: {always: yes}\n").getBytes(UTF_8);
    }
}
