package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The labels and annotations of the objects that the service broker manages. The label {@code app.kubernetes.io/name}
 * is not used, because it selects AION's own services, and a microservice may have the same name as one of them.
 */
public final class Labels {

    /** The label on every object that the service broker creates. */
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    /** The value of {@link #MANAGED_BY}. */
    public static final String AION = "aion";

    /** The annotation with the digest of the definition from which an object was created. */
    public static final String FINGERPRINT = "aion.io/fingerprint";

    /** The annotation with the queue that an instance reads. Absent if it reads none. */
    public static final String QUEUE = "aion.io/queue";

    /** The annotation with the number of kanban that were waiting when the instance was started. */
    public static final String WAITING_AT_START = "aion.io/waiting";

    /** The annotation that identifies the request that created a Job, so that a retry recognizes the Job. */
    public static final String REQUEST_ID = "aion.io/order";

    /** The annotation with the fingerprint of a definition that was rolled back because no pod became ready. */
    static final String ROLLED_BACK = "aion.io/refused";

    /** The annotation with the reason for the rollback. */
    static final String ROLLBACK_REASON = "aion.io/refused-because";

    /** The label that has the value {@link #AION} on AION's own pods. */
    public static final String PART_OF = "app.kubernetes.io/part-of";

    /** The label that names one of AION's own services. */
    public static final String NAME = "app.kubernetes.io/name";

    /** The label of all pods that share the volume claim. k8s/components/volume-claim adds it to AION's own pods. */
    public static final String CLAIM = "aion.io/claim";

    /** The label that names a microservice. */
    public static final String SERVICE = "aion.io/service";

    static final String INSTANCE_NUMBER = "aion.io/number";
    /** The label that numbers the copies of one instance, from 1. Only {@code multiple} microservices have several. */
    static final String COPY = "aion.io/copy";

    private Labels() {}

    /** Returns the labels shared by all copies of a numbered instance. */
    static Map<String, String> of(InstanceNumber instance) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put(MANAGED_BY, AION);
        labels.put(SERVICE, instance.service());
        labels.put(INSTANCE_NUMBER, Integer.toString(instance.number()));
        return labels;
    }

    /** Returns the labels of one copy of an instance. */
    public static Map<String, String> of(InstanceId id) {
        Map<String, String> labels = of(id.withoutCopy());
        labels.put(COPY, Integer.toString(id.copy()));
        return labels;
    }

    /** Returns the instance that an object's labels identify, if any. */
    public static Optional<InstanceId> instanceIdOf(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? Optional.empty() : instanceIdOf(labels);
    }

    /** Returns the instance that the labels identify, if any. */
    public static Optional<InstanceId> instanceIdOf(Map<String, String> labels) {
        try {
            return instanceNumberOf(labels)
                    .map(instance -> new InstanceId(
                            instance.service(), instance.number(), Integer.parseInt(labels.getOrDefault(COPY, "1"))));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the microservice and instance number that an object's labels identify, if any. */
    public static Optional<InstanceNumber> instanceNumberOf(HasMetadata object) {
        return instanceNumberOf(object.getMetadata().getLabels());
    }

    private static Optional<InstanceNumber> instanceNumberOf(Map<String, String> labels) {
        String service = labels.get(SERVICE);
        String number = labels.get(INSTANCE_NUMBER);
        if (!AION.equals(labels.get(MANAGED_BY)) || service == null || number == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(new InstanceNumber(service, Integer.parseInt(number)));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
