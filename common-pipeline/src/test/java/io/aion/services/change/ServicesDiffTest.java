package io.aion.services.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the list of changes between two versions of services.yml. A line starts with + (added), - (removed) or ~
 * (changed), and {@code a -(key)-> b} is the route from a to b for that routing key. Also tests the warnings for
 * changes that lose a rule's stored state.
 */
class ServicesDiffTest {

    private static final String BEFORE = """
            deviceName: one
            devices:
              far: {addr: 10.0.0.1, password: old-secret}
            microservices:
              a:
                env: {LEVEL: info, DB_PASSWORD: old-secret, RABBITMQ_URL: "amqp://u:old-secret@rabbitmq:5672/x"}
                nextService:
                  default: [{name: b}]
              b: {scale: 1}
              c: {always: yes}
            """;

    @Test
    void equivalentFileHasNoChanges() {
        // "scale: 1" and "startup: no" are defaults, and "on" means "yes".
        String other = BEFORE.replace("{scale: 1}", "{startup: no}").replace("always: yes", "always: on");
        assertThat(between(BEFORE, other)).isEmpty();
    }

    @Test
    void aNewPasswordOfTheHeartbeatIsAChangeAndStaysMasked() {
        String file = BEFORE + "trouble: {heartbeat: 'https://u:first-secret@example.org/ping'}\n";

        assertThat(between(file, file.replace("first-secret", "second-secret")))
                .singleElement()
                .asString()
                .startsWith("~ file trouble.heartbeat")
                .doesNotContain("-secret");
    }

    @Test
    void eachChangeIsOneLine() {
        String after = """
                deviceName: one
                debug: yes
                devices:
                  far: {addr: 10.0.0.2, password: old-secret}
                  near: {addr: 10.0.0.3}
                microservices:
                  a:
                    env: {LEVEL: debug, DB_PASSWORD: old-secret, RABBITMQ_URL: "amqp://u:old-secret@rabbitmq:5672/x"}
                    nextService:
                      default: [{name: b, pattern: "0"}]
                      far: [{name: b, device: near}]
                      end: []
                  b: {scale: 3, resources: {limits: {memory: 1Gi}}, interval: 500}
                  d: {always: yes, nextService: {default: [{name: a}]}}
                """;
        assertThat(between(BEFORE, after))
                .containsExactly(
                        "~ file debug: no -> yes",
                        "~ device far addr: 10.0.0.1 -> 10.0.0.2",
                        "+ device near",
                        "~ microservice a env.LEVEL: info -> debug",
                        "- edge a -(default)-> b",
                        // The pattern "0" selects instance 1 of the receiver.
                        "+ edge a -(default)-> b (number 1)",
                        "+ edge a -(far)-> b on near",
                        "+ edge a -(end)-> nothing",
                        "~ microservice b scale: 1 -> 3",
                        "~ microservice b interval: 0 -> 500",
                        "+ microservice b resources.limits.memory: 1Gi",
                        "- microservice c",
                        "+ microservice d",
                        "+ edge d -(default)-> a");
    }

    @Test
    void aChangedSecretIsAChangeAndIsNotShown() {
        List<String> changes = between(BEFORE, BEFORE.replace("old-secret", "new-secret"));
        assertThat(changes)
                .containsExactly(
                        "~ device far password: *** -> ***",
                        "~ microservice a env.DB_PASSWORD: *** -> ***",
                        "~ microservice a env.RABBITMQ_URL: amqp://***@rabbitmq:5672/x -> amqp://***@rabbitmq:5672/x");
    }

    @Test
    void aRenameIsNotARemovalAndAnAddition() {
        assertThat(between(
                        BEFORE,
                        BEFORE.replace("  c: {always: yes}", "  e: {always: yes, renamedFrom: c, directoryPath: c}")))
                .containsExactly("~ microservice e renamed from c");
        assertThat(between(BEFORE, BEFORE.replace("  c: {always: yes}", "  e: {always: yes}")))
                .containsExactly("- microservice c", "+ microservice e");
    }

    @Test
    void reusedNameIsNoLongerAFormerName() {
        ServicesFile renamed = file("microservices: {b: {renamedFrom: a}}");
        // withRenamesOf carries over the rename history of the previous file.
        ServicesFile both = file("microservices: {a: {}, b: {}}").withRenamesOf(renamed);

        // Once "a" has existed beside "b", it is no longer a former name of "b".
        assertThat(file("microservices: {b: {}}").withRenamesOf(both).servicesByFormerName())
                .isEmpty();
        // Without that reuse, "a" still refers to "b", so "c" inherits both names.
        assertThat(file("microservices: {c: {renamedFrom: a}}")
                        .withRenamesOf(renamed)
                        .formerNames("c"))
                .containsExactly("b", "a");
    }

    /** A rule is a built-in microservice. "keep" stores fields, and "by" is the field that its state is grouped by. */
    @Test
    void warningNamesTheStateThatARuleWouldLose() {
        String keep = "a: {readyMade: {compute: {by: m, keep: {order: null, lot: null}}}}";
        String alarm = "a: {scale: 2, readyMade: {alarm: {by: m, when: hot}}}";

        assertThat(loss(keep, "b: {}"))
                .containsExactly("with this change, the rule 'a' is removed with its stored 'keep' values");
        assertThat(loss(keep, alarm))
                .containsExactly("with this change, the rule 'a' restarts without its stored 'keep' values");
        assertThat(loss(keep, keep.replace(", lot: null", "")))
                .containsExactly(
                        "with this change, the rule 'a' loses the values that 'keep' has stored for these fields: lot");
        assertThat(loss(alarm, alarm.replace("by: m", "by: n")))
                .containsExactly("with this change, the rule 'a' clears its raised and shelved alarms");
        assertThat(loss(alarm, alarm.replace("2", "1")))
                .singleElement()
                .asString()
                .endsWith("of the removed instances, because its scale drops to 1");
        // A new condition loses nothing, and neither does undoing a rename.
        assertThat(loss(alarm, alarm.replace("hot", "warm"))).isEmpty();
        assertThat(loss(keep.replace("a: {", "b: {renamedFrom: a, "), keep)).isEmpty();
    }

    /** Returns the warnings about lost state when the only microservice changes from one definition to the other. */
    private static List<String> loss(String before, String after) {
        return StateLoss.warnings(file("microservices:\n  " + before), file("microservices:\n  " + after)).stream()
                .map(Fault::message)
                .toList();
    }

    @Test
    void aPasswordAmongArgumentsIsHidden() {
        String after = BEFORE.replace("b: {scale: 1}", "b: {command: [run, --token, abc, --password=def, -v]}");
        assertThat(between(BEFORE, after))
                .containsExactly("~ microservice b command: [] -> [run, --token, ***, --password=***, -v]");
    }

    private static List<String> between(String before, String after) {
        return ServicesDiff.between(file(before), file(after)).stream()
                .map(Change::toString)
                .toList();
    }

    private static ServicesFile file(String text) {
        ParsedServices parsed = ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "f");
        return parsed.file().orElseThrow(() -> new AssertionError(parsed.faults()));
    }
}
