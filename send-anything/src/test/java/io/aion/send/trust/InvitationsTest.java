package io.aion.send.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the single-use codes with which a device invites another device to join (pair with) it. */
class InvitationsTest {

    @Test
    void aCodeIsValidForAnHour() {
        // System.nanoTime() may start at any value, and may overflow.
        AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);
        Invitations invitations = new Invitations(now::get);
        Invitations.Invitation one = invitations.create(Set.of());
        now.addAndGet(Invitations.VALIDITY.toNanos() - 1);
        assertThat(invitations.find(one.secret()::equals)).contains(one);
        now.incrementAndGet();
        assertThat(invitations.find(one.secret()::equals)).isEmpty();
        assertThat(invitations.consume(one)).isFalse();
    }

    @Test
    void codeParsingToleratesSpacesCaseAndLookAlikeCharacters() {
        JoinCode code = new JoinCode("fe80::1", 12_012, "7K1M9QXT2BVNRH0C");
        assertThat(code).hasToString("[fe80::1]:12012/7K1M-9QXT-2BVN-RH0C");
        assertThat(JoinCode.parse(code.toString())).isEqualTo(code);
        // The letters l and o are read as 1 and 0.
        assertThat(JoinCode.parse(" [fe80::1]:12012 / 7klm 9qxt-2bvnrhoc ").secret())
                .isEqualTo("7K1M9QXT2BVNRH0C");
        // 11012 is the default port.
        assertThat(JoinCode.parse("edge-1/7K1M9QXT2BVNRH0C")).isEqualTo(new JoinCode("edge-1", 11_012, code.secret()));
    }
}
