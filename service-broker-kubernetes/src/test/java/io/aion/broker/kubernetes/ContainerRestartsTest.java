package io.aion.broker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ContainerRestartsTest {

    @Test
    void recentExitForLackOfMemorySaysWhatToChange() {
        assertThat(find("{terminated: {exitCode: 3, finishedAt: '2026-03-02T08:05:00Z'}}")
                        .orElseThrow())
                .contains("heap was full at 2026-03-02T08:05:00Z", "more memory");
    }

    @Test
    void otherExitsAreNotReported() {
        assertThat(find("{terminated: {exitCode: 3, finishedAt: '2026-03-02T07:55:00Z'}}"))
                .isEmpty();
        assertThat(find("{terminated: {exitCode: 1, finishedAt: '2026-03-02T08:05:00Z'}}"))
                .isEmpty();
        assertThat(find("{}")).isEmpty();
    }

    private static Optional<String> find(String lastState) {
        String yaml = "apiVersion: v1\nkind: Pod\nstatus: {containerStatuses: [{lastState: " + lastState + "}]}";
        Pod pod = new KubernetesSerialization().unmarshal(yaml, Pod.class);
        return ContainerRestarts.findOutOfMemory(pod, Instant.parse("2026-03-02T08:00:00Z"));
    }
}
