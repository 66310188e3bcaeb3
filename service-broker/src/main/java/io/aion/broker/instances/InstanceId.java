package io.aion.broker.instances;

import io.aion.topology.Names;
import java.util.Comparator;

/**
 * Identifies one copy of a microservice instance.
 *
 * @param service the name of the microservice
 * @param number the instance number, from 1
 * @param copy the copy number, from 1; higher only for the concurrent runs that {@code multiple: yes} allows
 */
public record InstanceId(String service, int number, int copy) implements Comparable<InstanceId> {

    private static final Comparator<InstanceId> ORDER = Comparator.comparing(InstanceId::service)
            .thenComparingInt(InstanceId::number)
            .thenComparingInt(InstanceId::copy);

    public InstanceId {
        if (number < 1 || copy < 1) {
            throw new IllegalArgumentException(
                    "the instance number and the copy number must be 1 or more, not " + number + " and " + copy);
        }
    }

    /** Returns the ID of an instance's first copy. Only a microservice with {@code multiple} has further copies. */
    public static InstanceId firstCopy(String service, int number) {
        return new InstanceId(service, number, 1);
    }

    /** Returns the ID without the copy number. */
    public InstanceNumber withoutCopy() {
        return new InstanceNumber(service, number);
    }

    @Override
    public int compareTo(InstanceId other) {
        return ORDER.compare(this, other);
    }

    /** Returns a name such as {@code load-watch-002}, or {@code load-watch-002.3} for its third copy. */
    @Override
    public String toString() {
        return Names.instanceName(service, number) + (copy == 1 ? "" : "." + copy);
    }

    /**
     * Identifies an instance regardless of its copies, which all share one queue.
     *
     * @param service the name of the microservice
     * @param number the instance number, from 1
     */
    public record InstanceNumber(String service, int number) {
        @Override
        public String toString() {
            return Names.instanceName(service, number);
        }
    }
}
