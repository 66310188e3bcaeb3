package io.aion.fleet.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests that passwords and tokens in a services.yml are replaced with *** for display, and all else is kept. */
class MaskedYamlTest {

    @Test
    void secretThatAnAliasRepeatsIsMaskedAtItsAnchor() {
        String text = "a:\n  env: &e\n    PASSWORD: a-long-password\n    MODE: fast\nb:\n  env: *e\n";
        assertThat(MaskedYaml.mask(text.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("a:\n  env: &e\n    PASSWORD: ***\n    MODE: fast\nb:\n  env: *e\n");
    }

    @Test
    void secretsAreHiddenAndNothingElse() {
        String text = """
            # über alles
            deviceName: dev
            devices:
              other: {addr: 10.0.0.1, username: u, password: hunter2}
            microservices:
              a:
                env:
                  DB_PASSWORD: "hun:ter3" # keep
                  TOKEN: |
                    many
                    lines
                  URL: amqp://u:hunter4@host/v
                  PLAIN: yes
                always: yes
            """;
        assertThat(MaskedYaml.mask(text.getBytes(StandardCharsets.UTF_8)))
                .doesNotContain("hunter2", "hun:ter3", "many", "lines", "hunter4")
                .contains("password: ***}", "DB_PASSWORD: *** # keep", "PLAIN: yes\n    always: yes", "# über alles");
    }

    /** By default, SnakeYAML allows only 50 aliases. */
    @Test
    void secretsAreHiddenBesideAsManyAliasesAsTheParserAllows() {
        StringBuilder text = new StringBuilder("""
            microservices:
              a:
                env: &e
                  DB_PASSWORD: hunter2
            """);
        for (int i = 0; i < 1000; i++) {
            text.append("  a").append(i).append(":\n    env: *e\n");
        }
        assertThat(ServicesParser.parse(bytes(text.toString()), "services.yml").file())
                .isPresent();
        assertThat(MaskedYaml.mask(bytes(text.toString())))
                .isEqualTo(text.toString().replace("hunter2", "***"));
    }

    @Test
    void secretsInCommandsAndCommentsAreHidden() {
        assertThat(MaskedYaml.mask(bytes("""
            # The password is in the vault. See amqp://u:hunter0@host
            microservices:
              a:
                command: [./reader, --db-password, hunter1, --fast]
                # command: [./reader, --db-password, hunter2]
              b: # DB_PASSWORD: hunter3
                command:
                  - ./reader
                  - --db-password=hunter4
                env:
                  # "DB_PASSWORD": hunter5
                  #TOKEN=hunter6
                  # KEY_PASSWORD: ${secret:key}
                  MODE: fast # not slow: it works
            """))).isEqualTo("""
            # The password is in the vault. See amqp://***@host
            microservices:
              a:
                command: [./reader, --db-password, ***, --fast]
                # command: [./reader, --db-password, ***
              b: # DB_PASSWORD: ***
                command:
                  - ./reader
                  - ***
                env:
                  # "DB_PASSWORD": ***
                  #TOKEN=***
                  # KEY_PASSWORD: ${secret:key}
                  MODE: fast # not slow: it works
            """);
    }

    @Test
    void secretsInShellCommandsAndInCommentedOutBlocksAreHidden() {
        assertThat(MaskedYaml.mask(bytes("""
            microservices:
              a:
                command: [sh, -c, './reader --db-password hunter1']
                # command:
                #   - ./reader
                #   - --db-password
                #   - hunter2
                always: yes # not slow
              b:
                command: [sh, -c, './reader --db-password ${secret:db} --fast']
            # TLS_PRIVATE_KEY: |
            #   hunter3

            #   hunter4
              c: {} # shown
            """))).isEqualTo("""
            microservices:
              a:
                command: [sh, -c, ***]
                # command:
                #   - ./reader
                #   - --db-password
                # ***
                always: yes # not slow
              b:
                command: [sh, -c, './reader --db-password ${secret:db} --fast']
            # TLS_PRIVATE_KEY: ***
            # ***

            # ***
              c: {} # shown
            """);
    }

    @Test
    void unparsableTextIsNotShown() {
        assertThatThrownBy(() -> MaskedYaml.mask(bytes("DB_PASSWORD: hunter2\n  a: [")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
        // A byte order mark does not make the text unparsable.
        assertThat(MaskedYaml.mask(bytes("\uFEFFDB_PASSWORD: hunter2\n"))).doesNotContain("hunter2");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
