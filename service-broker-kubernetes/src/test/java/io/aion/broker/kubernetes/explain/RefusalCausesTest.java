package io.aion.broker.kubernetes.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.explain.Cause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the errors with which an API server rejects a Deployment, Job or Service. The messages are recorded, or taken
 * from Kubernetes' source.
 */
class RefusalCausesTest {

    /** The columns, separated by "!": the expected cause code, part of the expected text, and the server's message. */
    private static final String TABLE = """
            node-port-taken ! nodePort 30080 is already used by another ! Service "camera-001-srv" is invalid: spec.ports[0].nodePort: Invalid value: 30080: provided port is already allocated
            node-port-taken ! nodePort 80 is out of the ! Service "camera-001-srv" is invalid: spec.ports[0].nodePort: Invalid value: 80: provided port is not in the valid range. The range of valid ports is 30000-32767
            no-right ! AION lacks a permission ! deployments.apps is forbidden: User "system:serviceaccount:prj:default" cannot create resource "deployments" in API group "apps" in the namespace "prj"
            forbidden ! denied the request ! admission webhook "films.example.com" denied the request: no tag
            forbidden ! is forbidden ! deployments.apps "camera-001" is forbidden: ValidatingAdmissionPolicy 'tags' with binding 'tags' denied request: no tag
            namespace-missing ! namespaces "prj" not found ! namespaces "prj" not found
            namespace-missing ! being terminated ! deployments.apps "camera-001" is forbidden: unable to create new content in namespace prj because it is being terminated
            quota ! exceeded quota: few ! Error creating: pods "camera-001-1-x" is forbidden: exceeded quota: few, requested: pods=1, used: pods=0, limited: pods=0
            refused ! must be unique ! Deployment.apps "camera-001" is invalid: spec.template.spec.containers[0].volumeMounts[1].mountPath: Invalid value: "/data": must be unique
            """;

    @Test
    void adviceForAMissingMemoryLimitDoesNotSuggestRaisingTheQuota() {
        String serverMessage =
                "pods \"camera-001-x\" is forbidden: failed quota: roomy: must specify limits.memory for: camera-001";
        assertThat(RefusalCauses.diagnose("camera-001", serverMessage).toString())
                .contains("LimitRange", "'resources'")
                .doesNotContain("Raise");
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = TABLE)
    void diagnosesEachRejection(String code, String expectedText, String serverMessage) {
        Cause cause = RefusalCauses.diagnose("camera-001", serverMessage);
        assertThat(cause.code().apiName()).isEqualTo(code);
        assertThat(cause.problem())
                .startsWith("camera-001: ")
                .contains(expectedText)
                .doesNotContain("Error creating");
    }
}
