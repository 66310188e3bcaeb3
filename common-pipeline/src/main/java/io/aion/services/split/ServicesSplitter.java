package io.aion.services.split;

import static io.aion.services.split.Placement.MASTER;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.Fault.Severity;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.ParsedServices;
import io.aion.services.ProgramPins;
import io.aion.services.ServicesFile;
import io.aion.services.check.CycleCheck;
import io.aion.services.check.EdgeChecks;
import io.aion.services.check.ServicesCheck;
import io.aion.services.check.ServicesDraft;
import io.aion.services.keys.ModelBuilder;
import io.aion.services.keys.ServicesKeys;
import io.aion.services.parser.ServicesParser;
import io.aion.services.shape.IndentationCheck;
import io.aion.services.yaml.InvalidYamlException;
import io.aion.services.yaml.YamlDocument;
import io.aion.services.yaml.YamlNodes;
import io.aion.services.yaml.YamlReader;
import io.aion.services.yaml.YamlText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Splits a master's {@code services.yml} into parts: one file for the master, and one for each worker that it manages.
 * Validates the whole and each part without throwing. A part contains only what its device needs, so a change for one
 * worker leaves the other parts unchanged.
 *
 * <p>A microservice's {@code targetNode} selects the devices that run it. Its <em>values</em> are {@code ${value:name}}
 * placeholders, which are filled in for each device. Its <em>edges</em> are the routes to its next services. A
 * <em>fault</em> is an error or a warning.
 */
public final class ServicesSplitter {

    private static final String SERVICES = "microservices";
    private static final String DEVICES = "devices";

    /** The checks for faults that no single part reveals, such as a misspelled name or a loop across devices. */
    private static final List<ServicesCheck> ACROSS_DEVICES = List.of(new EdgeChecks(), new CycleCheck());

    private final String fileName;
    /** Whether AION has accepted this file before, so that it is validated more leniently. */
    private final boolean accepted;

    private final YamlDocument document;
    private final Faults fileFaults;
    private final Node root;
    private final Placement placement;
    private final DeviceLinks links;
    /** The version ID of each program folder that workers fetch from the master, from {@link ProgramPins}. */
    private final Map<String, String> pins;

    private final List<Fault> allFaults = new ArrayList<>();

    /**
     * The microservices of one device before validation.
     *
     * @param unfilled the positions of unresolved values
     */
    private record Draft(Node services, Faults faults, Set<FilePosition> unfilled) {}

    private ServicesSplitter(
            YamlDocument document,
            String fileName,
            boolean accepted,
            Collection<Worker> workers,
            Map<String, String> pins) {
        this.accepted = accepted;
        this.fileName = fileName;
        this.pins = pins;
        this.document = document;
        fileFaults = new Faults(fileName);
        root = YamlNodes.merged(document.root(), fileFaults);
        placement = new Placement(root, workers);
        links = new DeviceLinks(root, placement);
    }

    /**
     * Splits a new file. If no microservice runs on a worker, the master's part is the result of {@code unsplit}.
     *
     * @param content the file in UTF-8
     * @param fileName the name to use in messages
     * @param joined the names of all joined devices, for hints about those that are not workers
     * @param unsplit parses the file for a single device
     */
    public static SplitFile split(
            byte[] content,
            String fileName,
            Collection<Worker> workers,
            Set<String> joined,
            Supplier<ParsedServices> unsplit) {
        return split(content, fileName, false, workers, joined, unsplit);
    }

    /** Splits a file that AION has accepted before; see {@link ServicesParser#parseAccepted}. */
    public static SplitFile splitAccepted(
            byte[] content, String fileName, Collection<Worker> workers, Set<String> joined) {
        return split(content, fileName, true, workers, joined, () -> ServicesParser.parseAccepted(content, fileName));
    }

    private static SplitFile split(
            byte[] content,
            String fileName,
            boolean accepted,
            Collection<Worker> workers,
            Set<String> joined,
            Supplier<ParsedServices> unsplit) {
        Optional<YamlDocument> document =
                workers.isEmpty() && !hasTargetNode(content) ? Optional.empty() : read(content);
        if (document.isEmpty()) {
            ParsedServices parsed = unsplit.get();
            return new SplitFile(parsed.file(), Optional.empty(), Map.of(), parsed.faults());
        }
        return new ServicesSplitter(document.get(), fileName, accepted, workers, ProgramPins.read(content))
                .split(joined, unsplit);
    }

    /**
     * Returns whether a file is valid YAML that mentions {@code targetNode}, and so may be for several devices. Only a
     * master, which knows its workers, can validate such a file.
     */
    public static boolean namesNodes(byte[] content) {
        return hasTargetNode(content) && read(content).isPresent();
    }

    private static boolean hasTargetNode(byte[] content) {
        return new String(content, StandardCharsets.UTF_8).contains(Placement.TARGET_NODE);
    }

    private static Optional<YamlDocument> read(byte[] content) {
        try {
            return YamlReader.read(content);
        } catch (InvalidYamlException e) {
            return Optional.empty(); // the parser reports it
        }
    }

    private SplitFile split(Set<String> joined, Supplier<ParsedServices> unsplit) {
        placement.check(joined, fileFaults);
        if (placement.needsSplit() && IndentationCheck.report(document, ServicesKeys.FILE, fileFaults)) {
            return SplitFile.invalid(fileFaults.inOrder());
        }
        allFaults.addAll(fileFaults.inOrder());
        // Build all drafts first, because the section 'devices' of one part also depends on the edges of other parts.
        Map<String, Draft> drafts = new LinkedHashMap<>();
        placement.workers().keySet().forEach(worker -> drafts.put(worker, draft(worker)));
        Optional<String> ownText = Optional.empty();
        Optional<ServicesFile> own;
        Draft master = placement.needsSplit() ? draft(MASTER) : null;
        if (master != null) {
            checkWhole();
            DevicePart part = part(YamlNodes.with(root, DEVICES, links.devicesOfMaster()), master, "", Map.of());
            allFaults.addAll(part.errors());
            own = Optional.of(part.file());
            ownText = Optional.of(part.text());
        } else {
            ParsedServices parsed = unsplit.get();
            allFaults.addAll(parsed.faults());
            own = parsed.file();
        }
        // Decide this before the workers' parts are built. An error in a worker's part invalidates only that part.
        boolean invalid = allFaults.stream().anyMatch(ServicesSplitter::isError);
        Map<String, DevicePart> parts = new LinkedHashMap<>();
        drafts.forEach((name, draft) -> {
            if (placement.workers().get(name) instanceof Worker worker) {
                DevicePart part = part(
                        head(worker), draft, DevicePart.header(worker.master().name()), pins);
                parts.put(name, part);
                // The master no longer trusts a removed worker, so the errors in its part are not reported.
                allFaults.addAll(worker.removed() ? List.of() : part.errors());
            }
        });
        return invalid ? SplitFile.invalid(faults()) : new SplitFile(own, ownText, parts, faults());
    }

    /** Selects the microservices of one device, substitutes its values and resolves their edges. */
    private Draft draft(String device) {
        Faults faults = new Faults(fileName);
        DeviceValues values = new DeviceValues(root, device.equals(MASTER) ? placement.masterName() : device, faults);
        Worker worker = placement.workers().get(device);
        Node all = YamlNodes.find(root, SERVICES).orElse(YamlNodes.emptyMapping(root));
        Node services = YamlNodes.mapEntries(all, (name, entry) -> {
            if (!placement.devicesOf(name).contains(device)) {
                return Optional.empty();
            }
            Node service = links.route(values.fill(entry), device, faults);
            if (worker == null) {
                return Optional.of(service);
            }
            // "Original" means aion-core, AION's predecessor.
            if (worker.runsOriginal()) {
                OriginalWorkerCheck.check(service, device, faults);
            } else {
                values.requireSecrets(service, worker.secrets());
            }
            return Optional.of(YamlNodes.without(service, Placement.TARGET_NODE));
        });
        return new Draft(services, faults, values.unfilled());
    }

    /** Returns a worker's part without its microservices. */
    private Node head(Worker worker) {
        Node head = YamlNodes.with(YamlNodes.emptyMapping(root), "deviceName", YamlNodes.text(worker.name(), root));
        for (String key : List.of("debug", "timeZone", "aionArchives")) {
            Optional<Node> value = YamlNodes.find(root, key);
            if (value.isPresent()) {
                head = YamlNodes.with(head, key, value.get());
            }
        }
        return YamlNodes.with(head, DEVICES, links.devicesOf(worker));
    }

    /** Builds a part and validates it as its device will. Its warnings are added to those of the whole file. */
    private DevicePart part(Node head, Draft draft, String header, Map<String, String> programs) {
        Node part = YamlNodes.with(head, SERVICES, draft.services());
        List<Fault> faults = new ArrayList<>(draft.faults().inOrder());
        ServicesFile file =
                check(part, ServicesParser.CHECKS, draft.unfilled(), faults).withPrograms(programs);
        String text = faults.stream().anyMatch(ServicesSplitter::isError)
                ? ""
                : header + YamlNodes.write(part) + ProgramPins.lines(file.programs());
        if (text.getBytes(StandardCharsets.UTF_8).length > YamlText.MAX_BYTES) {
            String message = "the part of '" + file.deviceName() + "' has more than " + YamlText.MAX_BYTES + " bytes";
            faults.add(new Fault(Severity.ERROR, fileName, 1, 1, message, "give it fewer microservices"));
        }
        faults.stream().filter(fault -> !isError(fault)).forEach(allFaults::add);
        List<Fault> errors = faults.stream().filter(ServicesSplitter::isError).toList();
        return errors.isEmpty() ? new DevicePart(text, file, errors) : new DevicePart("", ServicesFile.empty(), errors);
    }

    /**
     * Validates the file as if one device ran everything. Only errors count, since warnings would refer to that
     * imaginary device.
     */
    private void checkWhole() {
        Node devices = YamlNodes.find(root, DEVICES).orElse(YamlNodes.emptyMapping(root));
        for (String worker : placement.workers().keySet()) {
            if (YamlNodes.find(devices, worker).isEmpty()) {
                devices = YamlNodes.with(devices, worker, YamlNodes.emptyMapping(root));
            }
        }
        Node services = YamlNodes.mapEntries(
                YamlNodes.find(root, SERVICES).orElseThrow(),
                (_, service) -> Optional.of(YamlNodes.without(service, Placement.TARGET_NODE)));
        List<Fault> faults = new ArrayList<>();
        check(
                YamlNodes.with(YamlNodes.with(root, DEVICES, devices), SERVICES, services),
                ACROSS_DEVICES,
                DeviceValues.references(root),
                faults);
        faults.stream().filter(ServicesSplitter::isError).forEach(allFaults::add);
        // The parts no longer contain `values`, so check those here.
        YamlNodes.find(root, DEVICES).ifPresent(entry -> {
            Node alone = YamlNodes.with(YamlNodes.emptyMapping(root), DEVICES, entry);
            check(alone, List.of(), Set.of(), allFaults);
        });
    }

    /**
     * Parses and validates a node as a file.
     *
     * @param skipped the positions whose faults are ignored
     */
    private ServicesFile check(Node file, List<ServicesCheck> checks, Set<FilePosition> skipped, List<Fault> into) {
        Faults faults = new Faults(fileName, accepted);
        Optional<ServicesDraft> draft = ServicesParser.fields(
                        new YamlDocument(file, document.lines(), document.lonely()), faults)
                .map(fields -> new ServicesDraft(ModelBuilder.file(fields), fields));
        draft.ifPresent(read -> checks.forEach(check -> check.check(read, faults)));
        faults.inOrder().stream()
                .filter(fault -> !skipped.contains(new FilePosition(fault.line(), fault.column())))
                .forEach(into::add);
        return draft.map(ServicesDraft::file).orElse(ServicesFile.empty());
    }

    /**
     * Returns the faults in file order and without duplicates. A microservice that runs on several workers has its
     * faults in each of their parts.
     */
    private List<Fault> faults() {
        Set<List<Object>> seen = new HashSet<>();
        return allFaults.stream()
                .filter(fault -> seen.add(List.of(fault.line(), fault.column(), fault.message())))
                .sorted(Comparator.comparingInt(Fault::line).thenComparingInt(Fault::column))
                .toList();
    }

    private static boolean isError(Fault fault) {
        return fault.severity() == Severity.ERROR;
    }
}
