package io.aion.send.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how devices that were cloned from one disk image join (pair with) a master, the device that manages them, on
 * real sockets. The clones share one invitation code, and each waits until an operator admits it under its own name.
 */
class AdmissionsTest {

    @Test
    void eachCloneWaitsForAdmissionUntilTheInvitationIsUsedUp() throws Exception {
        try (SocketDevice master = new SocketDevice("office");
                SocketDevice one = new SocketDevice("image");
                SocketDevice two = new SocketDevice("image")) {
            // For 1 device, valid for 30 days.
            String code = master.sockets.joiner().inviteMany("127.0.0.1", master.port, 1, 30);
            Admissions admissions = master.sockets.joiner().admissions();
            assertRefused(one, code, "waiting for admission");
            assertRefused(two, code, "waiting for admission");
            assertThat(master.sockets.devices().joinedDevices()).isEmpty();
            assertThat(admissions.applicants())
                    .extracting(Admissions.Applicant::address)
                    .containsExactly("127.0.0.1", "127.0.0.1");

            admissions.admit(admissions.applicants().getFirst().id(), "press-1");
            // These names are taken or invalid.
            for (String name : List.of("press-1", "office", "a b", "")) {
                assertThatThrownBy(() -> admissions.admit(
                                admissions.applicants().getLast().id(), name))
                        .hasMessageContaining("Choose another");
            }
            assertRefused(two, code, "waiting for admission");
            assertThat(one.sockets.joiner().join(code, Set.of()).knownAs()).isEqualTo("press-1");
            assertThat(one.sockets.joiner().join(code, Set.of()).knownAs())
                    .as("after a lost answer")
                    .isEqualTo("press-1");
            SocketDevice.talk(one.connect(master), master.accepted("press-1"));
            assertRefused(two, code, "used up");
        }
    }

    @Test
    void onlyTheNewestCodeIsValidAndOnlyOnTheMasterThatIssuedIt() throws Exception {
        try (SocketDevice master = new SocketDevice("office");
                SocketDevice other = new SocketDevice("office");
                SocketDevice clone = new SocketDevice("image")) {
            // For 5 devices, valid for 2 days. A code ends with "+" and the fingerprint of the master's key.
            String replaced = master.sockets.joiner().inviteMany("127.0.0.1", master.port, 5, 2);
            String code = master.sockets.joiner().inviteMany("127.0.0.1", master.port, 5, 2);
            assertRefused(clone, replaced, "replaced");
            assertRefused(clone, code.replace(":" + master.port, ":" + other.port), "did not issue the invitation");
            assertRefused(clone, code.substring(0, code.indexOf('+')), "the join code is wrong");
            assertThat(master.sockets.joiner().admissions().applicants()).isEmpty();
            assertThat(restarted(master, 1).hasValidInvitation()).isTrue();
            assertThat(restarted(master, 3).hasValidInvitation()).isFalse();
        }
    }

    private static Admissions restarted(SocketDevice master, int daysLater) {
        return new Admissions(
                master.folder.resolve("invitation"),
                master.sockets.devices(),
                () -> master.name,
                Clock.offset(Clock.systemUTC(), Duration.ofDays(daysLater)));
    }

    private static void assertRefused(SocketDevice clone, String code, String reason) {
        assertThatThrownBy(() -> clone.sockets.joiner().join(code, Set.of())).hasMessageContaining(reason);
    }
}
