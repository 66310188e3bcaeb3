package io.aion.broker.topology;

import java.util.Map;

/**
 * A RabbitMQ queue policy.
 *
 * @param name its name, which starts with {@link #PREFIX} for AION's policies
 * @param pattern the regular expression for queue names
 * @param definition the settings by their RabbitMQ names; numbers are {@link Long}
 */
public record Policy(String name, String pattern, Map<String, Object> definition) {

    /** The prefix of the names of AION's policies. */
    public static final String PREFIX = "aion.";
    /**
     * The priority of AION's policies. It is higher than that of a catch-all policy (0). An administrator can override
     * AION's policies with a still higher priority.
     */
    public static final int PRIORITY = 100;
    /**
     * The name of the policy for the queues that users name in services.yml, in any virtual host. It is also the prefix
     * of related policies.
     */
    public static final String NAMED = PREFIX + "named";

    /** The name of the policy for the queues of microservices with {@code fast: yes}. */
    static final String FAST = PREFIX + "fast";

    /** The name of the policy for the queues in which batches are unpacked. */
    static final String UNPACKED = PREFIX + "unpacked";

    /** The suffix of a policy that overrides another for {@linkplain Topology#withShortQueues short queues}. */
    static final String SHORT_SUFFIX = "-short";

    public Policy {
        definition = Map.copyOf(definition);
    }

    /**
     * Returns the priority of one of AION's policies. The fast and unpacked policies overlap with the policy for input
     * queues. The unpacked policy ranks higher, and so overrides it. The fast policy ranks lower, and so applies only
     * to classic queues: RabbitMQ skips the input policy for them, because they do not support its delivery limit.
     */
    public static int priority(String name) {
        if (name.endsWith(SHORT_SUFFIX)) {
            return priority(name.substring(0, name.length() - SHORT_SUFFIX.length())) + 2;
        }
        return name.equals(FAST) ? PRIORITY - 1 : name.equals(UNPACKED) ? PRIORITY + 1 : PRIORITY;
    }

    /** Escapes a name so that it matches literally in any regular expression dialect. */
    public static String escapeRegex(String name) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c < 128 && !Character.isLetterOrDigit(c) && c != '_' && c != '-' && c != '%' && c != ' ') {
                escaped.append('\\');
            }
            escaped.append(c);
        }
        return escaped.toString();
    }
}
