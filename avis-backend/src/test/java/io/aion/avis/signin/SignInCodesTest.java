package io.aion.avis.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests the one-time sign-in codes that can be exchanged for an API token. */
class SignInCodesTest {

    private Instant now = Instant.EPOCH;
    /** Allows 2 valid codes at a time, each for 10 minutes, and 3 wrong codes per minute. */
    private final SignInCodes codes =
            new SignInCodes(new SignInCodes.CodeLimits(2, Duration.ofMinutes(10), 3), () -> now);

    @Test
    void aCodeWorksOnceAndForItsTokenOnly() throws Exception {
        String one = codes.create("one");
        String other = codes.create("other");
        assertThat(one).hasSize(16).isNotEqualTo(other);
        assertThat(codes.exchange(other)).contains("other");
        assertThat(codes.exchange(one)).contains("one");
        assertThat(codes.exchange(one)).isEmpty();
    }

    @Test
    void codeExpires() throws Exception {
        String code = codes.create("token");
        now = now.plus(Duration.ofMinutes(10));
        assertThat(codes.exchange(code)).isEmpty();
    }

    @Test
    void creatingTooManyCodesEvictsTheOldest() throws Exception {
        String first = codes.create("first");
        String second = codes.create("second");
        codes.create("third");
        assertThat(codes.exchange(first)).isEmpty();
        assertThat(codes.exchange(second)).contains("second");
    }

    @Test
    void tooManyWrongCodesBlockAllCodesForAMinute() throws Exception {
        String code = codes.create("token");
        for (int i = 0; i < 3; i++) {
            assertThat(codes.exchange("wrong")).isEmpty();
        }
        assertThatThrownBy(() -> codes.exchange(code)).isInstanceOf(SignInCodes.TooManyCodeAttemptsException.class);
        now = now.plus(Duration.ofMinutes(1));
        assertThat(codes.exchange(code)).contains("token");
    }
}
