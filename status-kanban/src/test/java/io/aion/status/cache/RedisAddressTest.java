package io.aion.status.cache;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests Redis URLs that name a CA certificate ({@code cacertfile}) although their scheme has no TLS. */
class RedisAddressTest {

    @Test
    void sentinelAddressWithACaButWithoutTlsIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> create("redis-sentinel://me:hidden@127.0.0.1/1?cacertfile=/ca.crt#plant"))
                .withMessageContaining("uses no TLS")
                .withMessageNotContaining("hidden");
    }

    @Test
    void singleAddressWithACaButWithoutTlsKeepsWorking() {
        assertThatCode(() -> create("redis://127.0.0.1:6379/1?cacertfile=/ca.crt"))
                .doesNotThrowAnyException();
    }

    /** Creates a factory, which opens no connection. */
    private static void create(String url) {
        RedisConnections.createFactory(url, Duration.ofSeconds(1));
    }
}
