package io.aion.replicator.trend;

import io.aion.rules.MachineId;
import io.aion.spring.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/**
 * The former names of microservices, under which the log has their older kanban. A machine without a name of its own
 * is named after its connector, as {@code ovens} or {@code ovens/left} is, and so has former names too.
 *
 * @param currentNames the current name for each former name
 */
record ServiceRenames(Map<String, String> currentNames) {

    /** Parses comma-separated pairs such as {@code old=new}. Any other text is a bad request. */
    static ServiceRenames parse(String pairs) {
        Map<String, String> names = new HashMap<>();
        for (String pair : StringUtils.commaDelimitedListToSet(pairs)) {
            String[] parts = StringUtils.split(pair, "=");
            if (parts == null) {
                throw ProblemException.badRequest("'renamed' has '" + pair + "', which is not a pair such as old=new");
            }
            names.put(parts[0], parts[1]);
        }
        return new ServiceRenames(names);
    }

    /** Returns the name of a microservice or a machine, followed by its former names. */
    List<String> allNames(String name) {
        String connector = MachineId.connectorOf(name);
        return Stream.concat(
                        Stream.of(name),
                        currentNames.entrySet().stream()
                                .filter(former -> former.getValue().equals(connector))
                                .map(former -> former.getKey() + name.substring(connector.length())))
                .distinct()
                .toList();
    }

    boolean isSameMachine(String one, String other) {
        return allNames(one).contains(other) || allNames(other).contains(one);
    }
}
