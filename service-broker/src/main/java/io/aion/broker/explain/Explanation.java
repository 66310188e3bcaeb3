package io.aion.broker.explain;

import java.util.List;

/**
 * Why the instances of a microservice are not running.
 *
 * @param name the name of the microservice
 * @param instances its instances, including each running copy
 */
public record Explanation(String name, List<Instance> instances) {

    public Explanation {
        instances = List.copyOf(instances);
    }

    /**
     * The explanation for one instance.
     *
     * @param number the instance number, from 1
     * @param copy the copy number, from 1; higher only with {@code multiple}
     * @param mode what starts the instance
     * @param state its current state
     * @param causes why it is not running, the root cause first; empty if it runs normally
     */
    public record Instance(int number, int copy, String mode, String state, List<CauseView> causes) {
        public Instance {
            causes = List.copyOf(causes);
        }
    }

    /**
     * A {@link Cause} as the HTTP API shows it.
     *
     * @param code a code from docs/reference/explain.md
     * @param what the description of the problem
     * @param todo the advice on how to fix it
     */
    public record CauseView(String code, String what, String todo) {
        static CauseView of(Cause cause) {
            return new CauseView(cause.code().apiName(), cause.problem(), cause.advice());
        }
    }
}
