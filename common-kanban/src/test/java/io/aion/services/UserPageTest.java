package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.UserPage.Access;
import io.aion.services.change.Change;
import io.aion.services.change.Changes;
import io.aion.services.keys.UserPageKeys;
import io.aion.services.shape.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class UserPageTest {

    private static final String SERVICES = """
            microservices:
              reception: {always: yes}
              screen: {withoutKanban: yes}
            pages:
            """;

    @Test
    void byDefaultAPageIsForOperatorsOnThisMachineAndMayDoNothing() {
        List<String> none = List.of();
        assertThat(file("  desk: {port: 8100}").pages().values())
                .containsExactly(new UserPage(
                        "desk",
                        "desk",
                        8100,
                        "127.0.0.1",
                        "",
                        Access.OPERATOR,
                        none,
                        none,
                        none,
                        none,
                        20,
                        10_000_000));
    }

    @Test
    void everyKeyIsReadAndShownAsAChange() {
        ServicesFile all = file("""
                  desk: {folder: web/desk, port: 1, listen: 0.0.0.0, certificate: a.pem, access: open, sends: [reception],
                    follows: [screen], reads: [a], writes: [b], maxRate: 3, maxSize: 2Ki}
                """);
        assertThat(all.pages().values())
                .containsExactly(new UserPage(
                        "desk",
                        "web/desk",
                        1,
                        "0.0.0.0",
                        "a.pem",
                        Access.OPEN,
                        List.of("reception"),
                        List.of("screen"),
                        List.of("a"),
                        List.of("b"),
                        3,
                        2048));
        assertThat(Changes.between(file("  desk: {port: 8100}"), all))
                .extracting(Change::key)
                .containsExactlyElementsOf(
                        UserPageKeys.PAGE.keys().stream().map(Key::name).toList());
    }

    @Test
    void allFaultsComeAtOnce() {
        Parsed parsed = parse("""
                  a: {port: 8100, sends: [receptoin, screen]}
                  b: {port: 8100, folder: ../secrets}
                  c: {folder: ., public: yes}
                  d:
                """);
        assertThat(parsed.file()).isEmpty();
        assertThat(parsed.faults().toString())
                .contains(
                        "'receptoin' is in 'sends' of the page 'a' but not in 'microservices' (did you mean reception?)")
                .contains("'screen' is in 'sends' of the page 'a' but has 'withoutKanban: yes'")
                .contains("port 8100 is already taken by the page 'a'")
                .contains("'folder: ../secrets'", "'folder: .'", "error: unknown key 'public'", "services.yml:8:");
    }

    private static ServicesFile file(String pages) {
        return parse(pages).file().orElseThrow();
    }

    private static Parsed parse(String pages) {
        return ServicesParser.parse((SERVICES + pages).getBytes(StandardCharsets.UTF_8), "services.yml");
    }
}
