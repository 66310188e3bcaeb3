package io.aion.broker.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.services.ServicesFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the planning of the one Kubernetes Secret, of at most 1 MiB, that holds the secrets of all microservice
 * instances. {@code SecretPlan.of} takes the current content, the running instances and the desired pods.
 */
class SecretPlanTest {

    /** 34 values of this size are just below 1 MiB. */
    private static final int VALUE_BYTES = 30_000;

    @Test
    void instancesThatOverflowTheSecretDoNotBlockOthers() {
        SecretPlan plan = SecretPlan.of(Map.of(), Set.of(), launches("camera", 40));
        assertThat(bytes(plan)).isBetween(SecretPlan.MAX_BYTES - VALUE_BYTES, SecretPlan.MAX_BYTES);
        assertThat(plan.rejected().keySet())
                .containsExactlyInAnyOrder(IntStream.rangeClosed(35, 40)
                        .mapToObj(number -> new InstanceNumber("camera", number))
                        .toArray(InstanceNumber[]::new));
        assertThat(plan.rejected().values()).allMatch(why -> why.contains("Kubernetes allows 1048576"));

        List<PodLaunch> more = new ArrayList<>(launches("camera", 34));
        more.addAll(launches("alert", 1));
        assertThat(SecretPlan.of(plan.data(), Set.of(), more).rejected().keySet())
                .as("those that are there stay")
                .containsExactly(new InstanceNumber("alert", 1));
    }

    @Test
    void secretKeepsValuesOnlyForInstancesThatStillRun() {
        Map<String, String> before =
                SecretPlan.of(Map.of(), Set.of(), launches("camera", 2)).data();
        assertThat(SecretPlan.of(before, Set.of(new InstanceNumber("camera", 2)), List.of())
                        .data())
                .containsOnlyKeys("url", "camera-002.DB_PASSWORD");
        assertThat(SecretPlan.of(before, Set.of(), List.of()).data()).isEmpty();
    }

    /** Returns the pods of {@code scale} instances, each with a password of VALUE_BYTES. */
    private static List<PodLaunch> launches(String service, int scale) {
        ServicesFile file =
                Compiled.file(service, "scale: " + scale + ", env: {DB_PASSWORD: " + "x".repeat(VALUE_BYTES) + "}");
        return IntStream.rangeClosed(1, scale)
                .mapToObj(number -> Compiled.launch(file, number, Compiled.SETTINGS))
                .toList();
    }

    private static int bytes(SecretPlan plan) {
        return plan.data().values().stream().mapToInt(String::length).sum();
    }
}
