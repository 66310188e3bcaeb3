package io.aion.broker.named;

import java.util.Map;

/** The environment of an instance, if it can be determined. */
public sealed interface InstanceEnv {

    /** The complete environment, with all references expanded. */
    record Resolved(Map<String, String> values) implements InstanceEnv {
        public Resolved {
            values = Map.copyOf(values);
        }

        /** Omits the values, which may be secret. */
        @Override
        public String toString() {
            return "Variables" + values.keySet();
        }
    }

    /** The environment can't be determined at present. */
    record Unknown(String reason) implements InstanceEnv {}
}
