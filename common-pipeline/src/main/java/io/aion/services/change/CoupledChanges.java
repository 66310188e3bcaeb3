package io.aion.services.change;

import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules and programs that must adopt an edit of {@code services.yml} together. The edit changes the settings of
 * both, and the rule's outputs reach the program directly or through other rules. Each may rely on the other's new
 * settings, as when a rule computes a field that a table then stores.
 */
public record CoupledChanges(Set<String> rules, Set<String> programs) {

    /** The result for an edit whose changes are independent of each other. */
    public static final CoupledChanges NONE = new CoupledChanges(Set.of(), Set.of());

    /** Compares two files. Only microservices that keep their name and their kind (rule or program) count. */
    public static CoupledChanges between(ServicesFile before, ServicesFile after) {
        Predicate<String> isRule = name -> after.hasMicroservice(name, Microservice::isRule);
        Set<String> changed = ServicesDiff.between(before, after).stream()
                .filter(change ->
                        change.subject().equals("microservice") && !change.key().isEmpty())
                .map(Change::name)
                .filter(name -> before.hasMicroservice(name, old -> old.isRule() == isRule.test(name)))
                .collect(Collectors.toSet());
        SenderGraph graph = SenderGraph.of(after, name -> name);
        Set<String> rules = new TreeSet<>();
        Set<String> programs = new TreeSet<>();
        for (String program : changed.stream().filter(isRule.negate()).toList()) {
            graph.upstream(graph.directSenders(program), isRule.negate()).stream()
                    .filter(isRule.and(changed::contains))
                    .forEach(rule -> {
                        rules.add(rule);
                        programs.add(program);
                    });
        }
        return new CoupledChanges(rules, programs);
    }

    /** Returns the changes of both edits. */
    public CoupledChanges and(CoupledChanges other) {
        return new CoupledChanges(union(rules, other.rules), union(programs, other.programs));
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        return Stream.concat(first.stream(), second.stream()).collect(Collectors.toSet());
    }
}
