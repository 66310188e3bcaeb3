package io.aion.avis.signin.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the users file, whose lines are "name:role:password hash", and the rules for user names of up to 64 characters.
 */
class UserTest {

    @Test
    void usersSurviveARoundTrip() {
        User anna = new User("anna@site-1", Role.VIEWER, "{bcrypt}$2a$10$abc");
        User tanaka = new User("田中", Role.OPERATOR, "{bcrypt}$2a$10$def");
        assertThat(User.parse(anna.toLine() + tanaka.toLine())).containsExactly(anna, tanaka);
        assertThat(User.parse("")).isEmpty();
    }

    @Test
    void parseErrorNamesTheLineButNotItsContent() {
        assertThatThrownBy(() -> User.parse("anna:viewer:{bcrypt}x\notto:boss:{bcrypt}secret\n"))
                .hasMessageContaining("line 2")
                .hasMessageNotContaining("secret");
    }

    @Test
    void namesAreNormalizedAndInvalidNamesRejected() {
        assertThat(User.name("u\u0308nal")).isEqualTo(User.name(" \u00fcnal ")).isPresent();
        for (String invalid :
                List.of("", " ", "a:b", "a b", "a\nb", "a/b", "<b>", "x".repeat(65), "x".repeat(1 << 20))) {
            assertThat(User.name(invalid)).isEmpty();
        }
    }
}
