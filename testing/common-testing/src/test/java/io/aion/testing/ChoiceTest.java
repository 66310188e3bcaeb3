package io.aion.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.testing.Choice.Named;
import io.aion.testing.Choice.NotOpen;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how the test support chooses among several ways to start a server, such as a container image or an installed
 * package. A way returns its server, here just a version string, or throws {@code NotOpen} if it is unavailable. The
 * first argument of {@code choose} restricts the ways by name, and is empty for all.
 */
class ChoiceTest {

    private final Choice<String> choice = new Choice<>("Broker", "apt-get install broker");

    private static final Named<String> UNAVAILABLE = new Named<>("image", () -> {
        throw new NotOpen("no engine");
    });
    private static final Named<String> AVAILABLE = new Named<>("package", () -> "3.10");
    private static final Named<String> NEVER_TRIED = new Named<>("last", () -> {
        throw new AssertionError("not asked: an earlier one is open");
    });

    @Test
    void firstAvailableWayIsChosen() {
        assertThat(choice.choose(Set.of(), List.of(UNAVAILABLE, AVAILABLE, NEVER_TRIED)))
                .isEqualTo("3.10");
    }

    @Test
    void failureListsEveryReasonAndTheInstallCommand() {
        assertThatThrownBy(() -> choice.choose(Set.of(), List.of(UNAVAILABLE)))
                .hasMessageContaining("no Broker")
                .hasMessageContaining("image: no engine")
                .hasMessageContaining("apt-get install broker");
    }

    @Test
    void onlyTheRequestedWayIsTried() {
        assertThatThrownBy(() -> choice.choose(Set.of("image"), List.of(UNAVAILABLE, AVAILABLE)))
                .hasMessageContaining("no engine");
    }

    @Test
    void unknownNameIsReportedWithTheKnownNames() {
        assertThatThrownBy(() -> choice.choose(Set.of("imge"), List.of(UNAVAILABLE, AVAILABLE)))
                .hasMessageContaining("'imge'")
                .hasMessageContaining("image, package");
    }

    @Test
    void installedServerThatFailsToStartIsAnError() {
        Named<String> broken = new Named<>("package", () -> {
            throw new IllegalStateException("ended with 78");
        });
        assertThatThrownBy(() -> choice.choose(Set.of(), List.of(broken, AVAILABLE)))
                .hasMessageContaining("78");
    }
}
