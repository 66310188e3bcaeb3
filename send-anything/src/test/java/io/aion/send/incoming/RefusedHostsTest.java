package io.aion.send.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests that a host whose connections keep being refused is logged once per reason, regardless of its source port. */
class RefusedHostsTest {

    @Test
    void aRepeatedRefusalIsLoggedOnlyWhenItsReasonChanges() {
        RefusedHosts refusedHosts = new RefusedHosts();
        assertThat(refusedHosts.shouldLog("192.168.0.7:40001", "not joined")).isTrue();
        assertThat(refusedHosts.shouldLog("192.168.0.7:40002", "not joined")).isFalse();
        assertThat(refusedHosts.shouldLog("192.168.0.8:40001", "not joined")).isTrue();
        assertThat(refusedHosts.shouldLog("[fe80::1]:40001", "not joined")).isTrue();
        assertThat(refusedHosts.shouldLog("192.168.0.7:40003", "another name")).isTrue();
        refusedHosts.forget("192.168.0.7:40004");
        assertThat(refusedHosts.shouldLog("192.168.0.7:40005", "another name")).isTrue();
        assertThat(refusedHosts.shouldLog("[fe80::1]:40002", "not joined")).isFalse();
    }
}
