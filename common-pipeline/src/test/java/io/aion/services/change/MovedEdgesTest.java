package io.aion.services.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which changes of the routes in services.yml must wait, so that no queued message is lost or delivered twice.
 * AION then holds back the new messages of the sources until the intermediate microservices have drained.
 *
 * <p>A pipeline is written as words, one for each microservice: its letter, the letters of its targets, and after a
 * slash its former name. So "ab bc c" means that a sends to b, and b to c.
 */
class MovedEdgesTest {

    /**
     * Each row has the pipeline before, the pipeline after, and the expected result. "[a] [b]" holds back a until b has
     * drained. "room after [a]" waits only while a receiver of a has a full queue. "at once" does not wait.
     */
    private static final String CASES = """
            ab bc c      | abc b c      | [a] [b]
            abc b c      | ab bc c      | [a] [b]
            ab bc cd d   | ac cb bd d   | [a] [b, c]
            abc bd c d   | abc b cd d   | [a] [b, c]
            sa tb ab bc c | sa tb abc b c | [s, t] [a, b]
            ab bc c      | axc x/b c    | [a] [b]
            ab bc c      | abx b xc c   | [a] [b]
            ab bc c      | ax xc/b c    | at once
            ab bc c      | ac c         | room after [a]
            ac c         | ab bc c      | room after [a]
            sa ab bc c   | sa ax xc c   | room after [a]
            ab bc c      | abc bc c     | at once
            ac b c       | a bc c       | at once
            """;

    @Test
    void changeWaitsIfAMicroserviceGetsTheSameMessagesFromAnotherSender() {
        CASES.lines().map(line -> line.split(" *\\| ", -1)).forEach(row -> check(row[0], row[1], row[2]));
    }

    /**
     * Each row has the pipeline before and after, a microservice with a backlog, the reason, and the result as "[held
     * sources] [microservices not waited for]". A STALLED microservice releases only the source of its own path. A
     * SPILLED one (its backlog is in a disk buffer) releases all sources. A backlog before or after the changed routes
     * releases none.
     */
    @Test
    void noSourceIsHeldForABacklogThatCannotShrink() {
        """
        ab bc c          | abc b c          | b | STALLED | [] [b]
        abc b c          | ab bc c          | b | STALLED | [] [b]
        ab bc c          | abc b c          | a | STALLED | [a] []
        ab bc c          | abc b c          | c | SPILLED | [a] []
        sa ab bc c       | sa abc b c       | a | SPILLED | [a] []
        ab bc c xy yz z  | abc b c xyz y z  | b | STALLED | [x] [b]
        ab bc c xy yz z  | abc b c xyz y z  | b | SPILLED | [] [b]
        ab bc c          | ac bc c          | b | SPILLED | at once
        """.lines().map(line -> line.split(" *\\| ", -1)).forEach(row -> assertThat(MovedEdges.of(
                                file(row[0]), file(row[1]), Map.of(row[2], MovedEdges.BacklogReason.valueOf(row[3])))
                        .map(moved -> moved.sources() + " " + moved.bypassed().keySet())
                        .orElse("at once"))
                .as(String.join(" | ", row))
                .isEqualTo(row[4]));
    }

    /**
     * The route from b to c becomes one from a to c. The change waits (true) if the built-in connector b only answers
     * a's messages, but not if its settings make it a source of its own.
     */
    @Test
    void bypassingAConnectorWaitsUnlessTheConnectorIsASource() {
        Map.of(
                        "webhook: {url: 'http://erp/', answer: yes}", true,
                        "webhook: {listen: 8080}", false,
                        "odata: {url: 'http://erp/', read: Orders}", true,
                        "modbus: {host: plc, write: {n: 40001 INT}}", false)
                .forEach((lookup, moves) -> {
                    BiFunction<String, String, ServicesFile> file = (ofA, ofB) -> ServicesParser.parse(
                                    """
                            microservices:
                              a: {nextService: {default: [{name: b}, %s]}}
                              b: {readyMade: {%s}, nextService: {default: [%s]}}
                              c: {}
                            """.formatted(ofA, lookup, ofB).getBytes(UTF_8), "")
                            .file()
                            .orElseThrow();
                    assertThat(MovedEdges.of(file.apply("", "{name: c}"), file.apply("{name: c}", ""))
                                    .isPresent())
                            .as(lookup)
                            .isEqualTo(moves);
                });
    }

    /**
     * A microservice is inserted into a route from a, or removed from it, while a queue is full and rejects a's
     * messages. Waiting is needless if only the route to that queue changes. An empty name stands for a queue that no
     * local microservice reads.
     */
    @ParameterizedTest(name = "from {0} to {1}, with a full queue at {2}")
    @CsvSource({
        "abc b c, afc fb b c, b, false",
        "abc b c, afc fb b c, c, true",
        "abc b c, afc fb b c, '', true",
        "abc b c, afg fb gc b c, b, true",
        "afc fb b c, abc b c, f, false",
        "abc b c, afc fd d/b c, b, false"
    })
    void anInsertionWaitsOnlyForAFullQueueOnAnotherRoute(String before, String after, String full, boolean waits) {
        MovedEdges insertion =
                MovedEdges.ofInsertions(file(before), file(after)).orElseThrow();

        assertThat(insertion.mayDuplicate(new MovedEdges.Rejection("a", full), file(before), file(after)))
                .isEqualTo(waits);
    }

    private static void check(String before, String after, String expected) {
        assertThat(MovedEdges.of(file(before), file(after))
                        .map(moved -> moved.sources() + " " + moved.intermediates())
                        .or(() -> MovedEdges.ofInsertions(file(before), file(after))
                                .map(steps -> "room after " + steps.senders()))
                        .orElse("at once"))
                .as("from %s to %s", before, after)
                .isEqualTo(expected);
    }

    private static ServicesFile file(String words) {
        StringBuilder text = new StringBuilder("microservices:\n");
        for (String word : words.split(" ", -1)) {
            String[] parts = word.split("/", -1);
            text.append("  %s: {%snextService: {default: [%s]}}\n"
                    .formatted(
                            word.charAt(0),
                            parts.length > 1 ? "renamedFrom: " + parts[1] + ", " : "",
                            parts[0].substring(1).replaceAll(".", "{name: $0},")));
        }
        return ServicesParser.parse(text.toString().getBytes(UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }
}
