package io.aion.broker.kubernetes.objects;

import io.aion.broker.runtime.Variables;
import io.aion.services.Microservice;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The environment of a pod. Plain values are inline, and confidential values refer to the Secret.
 *
 * @param variables the container's environment variables
 * @param secretData the entries that the Secret must contain
 */
record PodEnvironment(List<EnvVar> variables, Map<String, String> secretData) {

    /**
     * The variable with the RabbitMQ URL. It is the same for all microservices, so they share one key of the Secret.
     */
    private static final String URL_VARIABLE = "AION_AMQP_URL";

    private static final String SHARED_URL_KEY = "url";

    static PodEnvironment of(Microservice service, int instanceNumber, Variables source, boolean needsGuard) {
        List<EnvVar> variables = new ArrayList<>();
        Map<String, String> secretData = new LinkedHashMap<>();
        // The pod's UID identifies this run.
        variables.add(variableFromPodField("AION_INSTANCE", "metadata.uid"));
        if (needsGuard) {
            variables.add(variableFromPodField(MovableNotifiers.POD_VARIABLE, "metadata.name"));
        }
        if (service.readyMade()
                .filter(connector -> connector.name().equals("opcua-server"))
                .isPresent()) {
            // The server's certificate must contain the address that clients outside the cluster connect to.
            variables.add(variableFromPodField("AION_NODE_IP", "status.hostIP"));
        }
        // Sort the variables, so that the same definition always yields the same pod.
        new TreeMap<>(source.values()).forEach((name, value) -> {
            if (source.confidentialNames().contains(name)) {
                // The RabbitMQ URL that AION provides uses the shared key. Any other value gets the key INSTANCE.NAME.
                String key = service.env().containsKey(name)
                                || !value.equals(source.values().get(URL_VARIABLE))
                        ? ObjectNames.instance(service.name(), instanceNumber) + "." + name
                        : SHARED_URL_KEY;
                secretData.put(key, value);
                variables.add(new EnvVarBuilder()
                        .withName(name)
                        .withNewValueFrom()
                        // The 'false' means that the key is not optional.
                        .withNewSecretKeyRef(key, ObjectNames.SECRET, false)
                        .endValueFrom()
                        .build());
            } else {
                // AION has already expanded its variables. Escape each '$', so that Kubernetes does not expand $(NAME)
                // again.
                variables.add(new EnvVar(name, value.replace("$", "$$"), null));
            }
        });
        return new PodEnvironment(variables, secretData);
    }

    private static EnvVar variableFromPodField(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef()
                .withFieldPath(path)
                .endFieldRef()
                .endValueFrom()
                .build();
    }
}
