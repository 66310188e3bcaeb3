package io.aion.broker.topology;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.services.Microservice;
import io.aion.services.Microservice.Next;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Generates a services.yml and its edits. The first letter of a name identifies a microservice across renames. The source
 * is "a", and kanban flow only to later letters, so there is no cycle. Each microservice is downstream of the source.
 */
final class RandomEdits {

    static final char SOURCE = 'a';

    private static final char LAST = 'e';
    private static final ServicesFile TEMPLATES =
            ServicesParser.parse("""
            microservices:
              connector:
                readyMade: {modbus: {machines: {a: {host: 127.0.0.1}}, read: {n: holding 0}}}
                nextService: {default: [{name: rule}]}
              rule: {readyMade: {compute: {where: n > 0}}}
            """.getBytes(UTF_8), "").file().orElseThrow();

    /** A microservice. {@code isBuiltIn} makes the source a connector that sends batches, and any other a rule. */
    private record Node(
            int renames, int scale, boolean isBuiltIn, boolean fast, boolean multiple, Set<Character> next) {
        Node withNext(Set<Character> targets) {
            return new Node(renames, scale, isBuiltIn, fast, multiple, targets);
        }
    }

    private final Random random;
    private Map<Character, Node> nodes = new TreeMap<>();
    private Map<Character, Node> previous;
    private int renameCount;

    RandomEdits(Random random) {
        this.random = random;
        for (char id = SOURCE; id <= LAST; id++) {
            nodes.put(id, new Node(0, random.nextInt(5) == 0 ? 2 : 1, random.nextBoolean(), false, false, targets(id)));
        }
        previous = nodes;
    }

    /** Changes one to three things at once, or rolls the last edit back. */
    void edit() {
        Map<Character, Node> edited = new TreeMap<>(previous);
        if (random.nextInt(6) != 0) {
            edited.putAll(nodes);
            for (int count = 1 + random.nextInt(3); count > 0; count--) {
                List<Character> ids = List.copyOf(reachable(edited));
                change(edited, ids.get(random.nextInt(ids.size())));
            }
        }
        previous = nodes;
        nodes = edited;
    }

    private void change(Map<Character, Node> edited, char id) {
        Node node = Objects.requireNonNull(edited.get(id));
        int kind = random.nextInt(14);
        edited.put(
                id,
                new Node(
                        kind == 0 ? ++renameCount : node.renames(),
                        kind == 1 ? 3 - node.scale() : node.scale(),
                        node.isBuiltIn() != (kind == 2 || kind == 3),
                        node.fast() != (kind == 4),
                        node.multiple() != (kind == 5),
                        kind == 6 || kind == 7 ? targets(id) : node.next()));
        if (kind >= 8 && !node.next().isEmpty()) {
            // Moves an edge to another sender.
            char target =
                    List.copyOf(node.next()).get(random.nextInt(node.next().size()));
            List<Character> senders = reachable(edited).stream()
                    .filter(other -> other < target && other != id)
                    .toList();
            char sender = senders.isEmpty() ? id : senders.get(random.nextInt(senders.size()));
            Set<Character> rest = new TreeSet<>(node.next());
            rest.remove(target);
            edited.put(id, node.withNext(rest));
            edited.computeIfPresent(sender, (_, other) -> {
                Set<Character> more = new TreeSet<>(other.next());
                more.add(target);
                return other.withNext(more);
            });
        }
    }

    private Set<Character> targets(char id) {
        Set<Character> targets = new TreeSet<>();
        for (int count = random.nextInt(id <= 'b' ? 1 : 0, 3); count > 0 && id < LAST; count--) {
            targets.add((char) random.nextInt(id + 1, Math.min(id + 3, LAST) + 1));
        }
        return targets;
    }

    private static Set<Character> reachable(Map<Character, Node> nodes) {
        Set<Character> reached = new TreeSet<>(Set.of(SOURCE));
        nodes.forEach((id, node) -> reached.addAll(reached.contains(id) ? node.next() : Set.of()));
        return reached;
    }

    /** Returns the file as a user writes it who edits the given one. */
    ServicesFile file(ServicesFile running) {
        return Files.file(reachable(nodes).stream()
                        .map(id -> service(id, running))
                        .toArray(Microservice[]::new))
                .withRenamesOf(running);
    }

    private Microservice service(char id, ServicesFile running) {
        Node node = Objects.requireNonNull(nodes.get(id));
        List<Next> next =
                node.next().stream().map(target -> Files.to(name(target))).toList();
        boolean isProgram = id != SOURCE && !node.isBuiltIn();
        Microservice service = Files.service(
                name(id),
                node.scale(),
                true,
                true,
                isProgram && node.multiple(),
                id == SOURCE,
                next.isEmpty() ? Map.of() : Map.of("default", next));
        if (node.isBuiltIn()) {
            service = Files.builtIn(
                    service,
                    TEMPLATES.microservice(id == SOURCE ? "connector" : "rule").orElseThrow());
        }
        for (String former : running.microservices().keySet()) {
            if (former.charAt(0) == id && !former.equals(name(id))) {
                service = Files.renamed(service, former);
            }
        }
        return node.fast() && id != SOURCE ? Files.fast(service) : service;
    }

    private String name(char id) {
        return id + "" + Objects.requireNonNull(nodes.get(id)).renames();
    }

    /** Returns the receivers of a microservice, or empty if the file lacks it. */
    static Optional<Set<Character>> targetsOf(ServicesFile file, char id) {
        return file.microservices().values().stream()
                .filter(service -> service.name().charAt(0) == id)
                .findAny()
                .map(service -> service.nextService().values().stream()
                        .flatMap(List::stream)
                        .map(next -> next.name().charAt(0))
                        .collect(Collectors.toSet()));
    }

    /** Describes a file in one line. */
    static String describe(ServicesFile file) {
        return file.microservices().values().stream()
                .map(one -> one.name()
                        + (one.scale() > 1 ? " x" + one.scale() : "")
                        + (one.isRule() ? " rule" : one.sendsBatches() ? " batches" : "")
                        + (one.fast() ? " fast" : "")
                        + (one.multiple() ? " multiple" : "")
                        + " -> " + targetsOf(file, one.name().charAt(0)).orElseThrow())
                .collect(Collectors.joining("; "));
    }
}
