package io.aion.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.testing.Choice.Named;
import io.aion.testing.Choice.NotOpen;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChoiceTest {

    private final Choice<String> choice = new Choice<>("Broker", "apt-get install broker");

    private static final Named<String> CLOSED = new Named<>("image", () -> {
        throw new NotOpen("no engine");
    });
    private static final Named<String> OPEN = new Named<>("package", () -> "3.10");
    private static final Named<String> LATER = new Named<>("last", () -> {
        throw new AssertionError("not asked: an earlier one is open");
    });

    @Test
    void firstAvailableWayIsChosen() {
        assertThat(choice.choose(Set.of(), List.of(CLOSED, OPEN, LATER))).isEqualTo("3.10");
    }

    @Test
    void failureListsEveryReasonAndTheInstallCommand() {
        assertThatThrownBy(() -> choice.choose(Set.of(), List.of(CLOSED)))
                .hasMessageContaining("no Broker")
                .hasMessageContaining("image: no engine")
                .hasMessageContaining("apt-get install broker");
    }

    @Test
    void onlyTheRequestedWayIsTried() {
        assertThatThrownBy(() -> choice.choose(Set.of("image"), List.of(CLOSED, OPEN)))
                .hasMessageContaining("no engine");
    }

    @Test
    void unknownNameIsReportedWithTheKnownNames() {
        assertThatThrownBy(() -> choice.choose(Set.of("imge"), List.of(CLOSED, OPEN)))
                .hasMessageContaining("'imge'")
                .hasMessageContaining("image, package");
    }

    @Test
    void installedServerThatFailsToStartIsAnError() {
        Named<String> broken = new Named<>("package", () -> {
            throw new IllegalStateException("ended with 78");
        });
        assertThatThrownBy(() -> choice.choose(Set.of(), List.of(broken, OPEN))).hasMessageContaining("78");
    }
}
