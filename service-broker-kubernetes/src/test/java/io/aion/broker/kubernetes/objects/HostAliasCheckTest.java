package io.aion.broker.kubernetes.objects;

import static io.aion.broker.kubernetes.objects.Told.MADE;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests when a pod is outdated because a Service's IP address has changed. The pods' host alias maps {@code rabbitmq}
 * to 10.96.0.7. AION replaces a pod whose fingerprint, the hash of its definition, differs from the desired one.
 */
class HostAliasCheckTest {

    private static final String FINGERPRINT = Compiled.launch("always: yes").fingerprint();

    @Test
    void aPodIsReplacedOnlyIfAServiceHasAnotherAddress() {
        assertThat(fingerprintWithHosts(Map.of("10.96.0.7", List.of("rabbitmq"), "10.96.0.8", List.of("mysql"))))
                .as("a new one")
                .isEqualTo(FINGERPRINT);
        assertThat(fingerprintWithHosts(Map.of())).as("deleted").isEqualTo(FINGERPRINT);
        assertThat(fingerprintWithHosts(Map.of("10.96.0.9", List.of("rabbitmq"))))
                .as("deleted and created again")
                .isNotEqualTo(FINGERPRINT);
        assertThat(fingerprintWithHosts(Map.of("10.96.0.9", List.of("rabbitmq"), "10.96.0.7", List.of("mysql"))))
                .isNotEqualTo(FINGERPRINT);
    }

    @Test
    void finishedRunIsNeverMarkedAsOutdated() {
        ObservedRun ended = RunObservation.of(
                        List.of(), List.of(Told.ended(Told.job("j", 1, "startup: yes"), "Complete")), List.of())
                .getFirst();
        assertThat(HostAliasCheck.markIfOutdated(ended, Map.of("10.96.0.9", List.of("rabbitmq"))))
                .isEqualTo(ended);
    }

    /** Returns the fingerprint of a running pod when the cluster's Services have these addresses. */
    private static String fingerprintWithHosts(Map<String, List<String>> hosts) {
        ContainerStatus running = Told.running(0);
        ObservedRun seen = RunObservation.of(
                        List.of(Told.deployment("d", "always: yes")),
                        List.of(),
                        List.of(Told.pod("p", "ReplicaSet", "rs", MADE, running)))
                .getFirst();
        return HostAliasCheck.markIfOutdated(seen, hosts).run().fingerprint();
    }
}
