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
import io.aion.services.check.EdgeChecks;
import io.aion.services.check.LoopCheck;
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
 * It validates the whole file and each part, and returns the errors and warnings instead of throwing. A part contains
 * only what its device needs, so a change for one worker leaves the other parts unchanged.
 *
 * <p>A microservice's {@code targetNode} selects the devices that run it. For each of those devices, this class fills
 * in the {@code ${value:name}} placeholders and resolves the edges, which are the routes to the next microservices.
 */
public final class ServicesSplitter {

    private static final String MICROSERVICES_KEY = "microservices";
    private static final String DEVICES_KEY = "devices";

    /** The checks for faults that no single part reveals, such as a misspelled name or a loop across devices. */
    private static final List<ServicesCheck> CROSS_DEVICE_CHECKS = List.of(new EdgeChecks(), new LoopCheck());

    private final String fileName;
    /** Whether AION has accepted this file before, so that it is validated more leniently. */
    private final boolean wasAccepted;

    private final YamlDocument document;
    private final Faults fileFaults;
    private final Node root;
    private final Placement placement;
    private final DeviceLinks links;
    /** The version ID of each program folder that workers fetch from the master, from {@link ProgramPins}. */
    private final Map<String, String> programVersions;

    private final List<Fault> allFaults = new ArrayList<>();

    /**
     * The microservices of one device before validation.
     *
     * @param unresolvedPositions the positions of the placeholders that could not be filled in
     */
    private record Draft(Node services, Faults faults, Set<FilePosition> unresolvedPositions) {}

    private ServicesSplitter(
            YamlDocument document,
            String fileName,
            boolean wasAccepted,
            Collection<Worker> workers,
            Map<String, String> programVersions) {
        this.wasAccepted = wasAccepted;
        this.fileName = fileName;
        this.programVersions = programVersions;
        this.document = document;
        fileFaults = new Faults(fileName);
        root = YamlNodes.resolveMerges(document.root(), fileFaults);
        placement = new Placement(root, workers);
        links = new DeviceLinks(root, placement);
    }

    /**
     * Splits a new file. If no microservice runs on a worker, the master's part is the result of {@code unsplitParser}.
     *
     * @param content the file in UTF-8
     * @param fileName the name to use in messages
     * @param joinedDevices the names of all joined devices, for hints about those that are not workers
     * @param unsplitParser parses the file for a single device
     */
    public static SplitFile split(
            byte[] content,
            String fileName,
            Collection<Worker> workers,
            Set<String> joinedDevices,
            Supplier<ParsedServices> unsplitParser) {
        return split(content, fileName, false, workers, joinedDevices, unsplitParser);
    }

    /** Splits a file that AION has accepted before; see {@link ServicesParser#parseAccepted}. */
    public static SplitFile splitAccepted(
            byte[] content, String fileName, Collection<Worker> workers, Set<String> joinedDevices) {
        return split(
                content, fileName, true, workers, joinedDevices, () -> ServicesParser.parseAccepted(content, fileName));
    }

    private static SplitFile split(
            byte[] content,
            String fileName,
            boolean wasAccepted,
            Collection<Worker> workers,
            Set<String> joinedDevices,
            Supplier<ParsedServices> unsplitParser) {
        Optional<YamlDocument> document =
                workers.isEmpty() && !mentionsTargetNode(content) ? Optional.empty() : tryRead(content);
        if (document.isEmpty()) {
            ParsedServices parsed = unsplitParser.get();
            return new SplitFile(parsed.file(), Optional.empty(), Map.of(), parsed.faults());
        }
        return new ServicesSplitter(document.get(), fileName, wasAccepted, workers, ProgramPins.read(content))
                .split(joinedDevices, unsplitParser);
    }

    /**
     * Returns whether a file is valid YAML that mentions {@code targetNode}, and so may be for several devices. Only a
     * master, which knows its workers, can validate such a file.
     */
    public static boolean mayBeMultiDevice(byte[] content) {
        return mentionsTargetNode(content) && tryRead(content).isPresent();
    }

    private static boolean mentionsTargetNode(byte[] content) {
        return new String(content, StandardCharsets.UTF_8).contains(Placement.TARGET_NODE);
    }

    private static Optional<YamlDocument> tryRead(byte[] content) {
        try {
            return YamlReader.read(content);
        } catch (InvalidYamlException e) {
            return Optional.empty(); // The caller then runs the normal parser, which reports this error.
        }
    }

    private SplitFile split(Set<String> joinedDevices, Supplier<ParsedServices> unsplitParser) {
        placement.check(joinedDevices, fileFaults);
        if (placement.needsSplit() && IndentationCheck.report(document, ServicesKeys.FILE, fileFaults)) {
            return SplitFile.invalid(fileFaults.sorted());
        }
        allFaults.addAll(fileFaults.sorted());
        // Build all drafts first, because the section 'devices' of one part also depends on the edges of other parts.
        Map<String, Draft> drafts = new LinkedHashMap<>();
        placement.workers().keySet().forEach(worker -> drafts.put(worker, buildDraft(worker)));
        Optional<String> masterText = Optional.empty();
        Optional<ServicesFile> masterFile;
        Draft masterDraft = placement.needsSplit() ? buildDraft(MASTER) : null;
        if (masterDraft != null) {
            checkWholeFile();
            DevicePart part =
                    buildPart(YamlNodes.with(root, DEVICES_KEY, links.devicesOfMaster()), masterDraft, "", Map.of());
            allFaults.addAll(part.errors());
            masterFile = Optional.of(part.file());
            masterText = Optional.of(part.text());
        } else {
            ParsedServices parsed = unsplitParser.get();
            allFaults.addAll(parsed.faults());
            masterFile = parsed.file();
        }
        // Decide this before the workers' parts are built. An error in a worker's part invalidates only that part.
        boolean isInvalid = allFaults.stream().anyMatch(ServicesSplitter::isError);
        Map<String, DevicePart> parts = new LinkedHashMap<>();
        drafts.forEach((name, draft) -> {
            if (placement.workers().get(name) instanceof Worker worker) {
                DevicePart part = buildPart(
                        buildSkeleton(worker),
                        draft,
                        DevicePart.header(worker.master().name()),
                        programVersions);
                parts.put(name, part);
                // The master no longer trusts a removed worker, so the errors in its part are not reported.
                allFaults.addAll(worker.removed() ? List.of() : part.errors());
            }
        });
        return isInvalid
                ? SplitFile.invalid(distinctFaults())
                : new SplitFile(masterFile, masterText, parts, distinctFaults());
    }

    /** Selects the microservices of one device, substitutes its values and resolves their edges. */
    private Draft buildDraft(String device) {
        Faults faults = new Faults(fileName);
        DeviceValues values = new DeviceValues(root, device.equals(MASTER) ? placement.masterName() : device, faults);
        Worker worker = placement.workers().get(device);
        Node allServices = YamlNodes.find(root, MICROSERVICES_KEY).orElse(YamlNodes.emptyMapping(root));
        Node services = YamlNodes.mapEntries(allServices, (name, entry) -> {
            if (!placement.devicesOf(name).contains(device)) {
                return Optional.empty();
            }
            Node service = links.resolveEdges(values.substituteAll(entry), device, faults);
            if (worker == null) {
                return Optional.of(service);
            }
            // The worker may still run the original AION, aion-core, which supports fewer settings.
            if (worker.runsOriginal()) {
                OriginalWorkerCheck.check(service, device, faults);
            } else {
                values.requireSecrets(service, worker.secrets());
            }
            return Optional.of(YamlNodes.without(service, Placement.TARGET_NODE));
        });
        return new Draft(services, faults, values.unresolved());
    }

    /** Returns a worker's part without its microservices. */
    private Node buildSkeleton(Worker worker) {
        Node skeleton = YamlNodes.with(YamlNodes.emptyMapping(root), "deviceName", YamlNodes.text(worker.name(), root));
        for (String key : List.of("debug", "timeZone", "aionArchives")) {
            Optional<Node> value = YamlNodes.find(root, key);
            if (value.isPresent()) {
                skeleton = YamlNodes.with(skeleton, key, value.get());
            }
        }
        return YamlNodes.with(skeleton, DEVICES_KEY, links.devicesOfWorker(worker));
    }

    /** Builds a part and validates it as its device will. Its warnings are added to those of the whole file. */
    private DevicePart buildPart(Node skeleton, Draft draft, String header, Map<String, String> versions) {
        Node part = YamlNodes.with(skeleton, MICROSERVICES_KEY, draft.services());
        List<Fault> faults = new ArrayList<>(draft.faults().sorted());
        ServicesFile file = check(part, ServicesParser.CHECKS, draft.unresolvedPositions(), faults)
                .withPrograms(versions);
        String text = faults.stream().anyMatch(ServicesSplitter::isError)
                ? ""
                : header + YamlNodes.write(part) + ProgramPins.format(file.programs());
        if (text.getBytes(StandardCharsets.UTF_8).length > YamlText.MAX_BYTES) {
            String message =
                    "the configuration of '" + file.deviceName() + "' has more than " + YamlText.MAX_BYTES + " bytes";
            faults.add(new Fault(Severity.ERROR, fileName, 1, 1, message, "run fewer microservices on that device"));
        }
        faults.stream().filter(fault -> !isError(fault)).forEach(allFaults::add);
        List<Fault> errors = faults.stream().filter(ServicesSplitter::isError).toList();
        return errors.isEmpty() ? new DevicePart(text, file, errors) : new DevicePart("", ServicesFile.empty(), errors);
    }

    /**
     * Validates the file as if one device ran everything. Only errors count, since warnings would refer to that
     * imaginary device.
     */
    private void checkWholeFile() {
        Node devices = YamlNodes.find(root, DEVICES_KEY).orElse(YamlNodes.emptyMapping(root));
        for (String worker : placement.workers().keySet()) {
            if (YamlNodes.find(devices, worker).isEmpty()) {
                devices = YamlNodes.with(devices, worker, YamlNodes.emptyMapping(root));
            }
        }
        Node services = YamlNodes.mapEntries(
                YamlNodes.find(root, MICROSERVICES_KEY).orElseThrow(),
                (_, service) -> Optional.of(YamlNodes.without(service, Placement.TARGET_NODE)));
        List<Fault> faults = new ArrayList<>();
        check(
                YamlNodes.with(YamlNodes.with(root, DEVICES_KEY, devices), MICROSERVICES_KEY, services),
                CROSS_DEVICE_CHECKS,
                DeviceValues.referencePositions(root),
                faults);
        faults.stream().filter(ServicesSplitter::isError).forEach(allFaults::add);
        // The parts no longer contain `values`, so check those here.
        YamlNodes.find(root, DEVICES_KEY).ifPresent(entry -> {
            Node devicesOnly = YamlNodes.with(YamlNodes.emptyMapping(root), DEVICES_KEY, entry);
            check(devicesOnly, List.of(), Set.of(), allFaults);
        });
    }

    /**
     * Parses and validates a node as a file.
     *
     * @param ignoredPositions the positions whose faults are ignored
     */
    private ServicesFile check(
            Node file, List<ServicesCheck> checks, Set<FilePosition> ignoredPositions, List<Fault> faultSink) {
        Faults faults = new Faults(fileName, wasAccepted);
        Optional<ServicesDraft> draft = ServicesParser.readFields(
                        new YamlDocument(file, document.lines(), document.unusedAnchors()), faults)
                .map(fields -> new ServicesDraft(ModelBuilder.build(fields), fields));
        draft.ifPresent(parsed -> checks.forEach(check -> check.check(parsed, faults)));
        faults.sorted().stream()
                .filter(fault -> !ignoredPositions.contains(new FilePosition(fault.line(), fault.column())))
                .forEach(faultSink::add);
        return draft.map(ServicesDraft::file).orElse(ServicesFile.empty());
    }

    /**
     * Returns the faults in file order and without duplicates. A microservice that runs on several workers has its
     * faults in each of their parts.
     */
    private List<Fault> distinctFaults() {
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
