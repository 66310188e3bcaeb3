package io.aion.broker.reconciler;

import io.aion.broker.instances.DesiredInstance;
import io.aion.broker.instances.Launchable;
import io.aion.broker.instances.Run;
import io.aion.broker.reconciler.RenamedFolder.FileMove;
import io.aion.services.Fault;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the files of a renamed microservice to the folders of its new name. {@link RenamedFolder} says which. Programs
 * open these files at startup, so the move happens after all old instances have exited and before a new one starts.
 * Each step is derived from what is on disk, so the move resumes after a crash.
 *
 * <p>An operator's edit of a program's state runs at the same point, while the program is stopped.
 */
public final class StateHandover {

    private static final Logger LOG = LoggerFactory.getLogger(StateHandover.class);

    private final Path dataFolder;
    /** The moves that have failed. They are not tried again, so that they hold up no instance. */
    private final Set<FileMove> failedMoves = new HashSet<>();
    /** The edits that wait for their microservice to stop. Any thread may add one. */
    final Map<Runnable, String> serviceByEdit = new ConcurrentHashMap<>();

    /**
     * Creates the hand-over.
     *
     * @param dataFolder AION's {@code Data} folder
     */
    public StateHandover(Path dataFolder) {
        this.dataFolder = dataFolder;
    }

    /** Returns a warning for each folder in which a change from one file to the other leaves something behind. */
    public static List<Fault> warnings(Path dataFolder, ServicesFile before, ServicesFile after) {
        List<Fault> warnings = new ArrayList<>();
        after.servicesByFormerName().forEach((formerName, service) -> {
            int scale = before.microservice(formerName).map(Microservice::scale).orElse(0);
            for (int number = 1; number <= scale; number++) {
                RenamedFolder folder = new RenamedFolder(dataFolder, after, formerName, service, number);
                List<String> names = folder.remainingNames();
                if (!names.isEmpty()) {
                    warnings.add(Fault.warning(
                            service.line(),
                            "'" + formerName + "' is renamed to '" + service.name()
                                    + "', but these files and folders stay in Data/"
                                    + formerName + "_" + number + ": "
                                    + String.join(", ", names.subList(0, Math.min(names.size(), 8)))
                                    + (names.size() > 8 ? " and " + (names.size() - 8) + " more" : ""),
                            "Files that only queued kanban refer to can stay in the old folder. If '" + service.name()
                                    + "' needs any other files, move them to Data/" + service.name() + "_"
                                    + number));
                }
            }
        });
        return warnings;
    }

    /** Moves the files that can be moved now. Returns the desired instances; those that wait for files can't start. */
    List<DesiredInstance> handOver(ResolvedServicesFile resolved, List<Run> runs) {
        ServicesFile file = resolved.file();
        Set<String> running = runs.stream()
                .filter(Run::isAlive)
                .map(run -> run.id().service())
                .collect(Collectors.toSet());
        serviceByEdit.forEach((edit, service) -> {
            if (!running.contains(service) && serviceByEdit.remove(edit, service)) {
                edit.run();
            }
        });
        Set<String> waiting = new HashSet<>(serviceByEdit.values());
        Map<Microservice, List<RenamedFolder>> foldersByService = new HashMap<>();
        file.servicesByFormerName().forEach((formerName, service) -> {
            // Never change the files of a program that already runs under its new name.
            for (int number = 1; number <= service.scale() && !running.contains(service.name()); number++) {
                RenamedFolder folder = new RenamedFolder(dataFolder, file, formerName, service, number);
                if (folder.exists()) {
                    foldersByService
                            .computeIfAbsent(service, _ -> new ArrayList<>())
                            .add(folder);
                }
            }
        });
        foldersByService.forEach((service, folders) -> {
            Set<String> databaseUsers = new HashSet<>();
            folders.forEach(folder -> pendingMoves(folder).forEach(move -> databaseUsers.addAll(folder.usersOf(move))));
            if (file.formerNames(service.name()).stream().anyMatch(running::contains)
                    || databaseUsers.stream().anyMatch(running::contains)) {
                waiting.add(service.name());
                waiting.addAll(databaseUsers);
            } else {
                // The most recent name comes first, so its files win.
                folders.forEach(this::move);
            }
        });
        return resolved.desiredInstances().stream()
                .map(instance ->
                        waiting.contains(instance.key().service()) && !(instance.launch() instanceof Launchable.Hosted)
                                ? instance.withLaunch(Launchable.NotYet.MOVING_FILES)
                                : instance)
                .toList();
    }

    private List<FileMove> pendingMoves(RenamedFolder folder) {
        return folder.moves().stream()
                .filter(move -> !failedMoves.contains(move))
                .toList();
    }

    private void move(RenamedFolder folder) {
        for (FileMove move : pendingMoves(folder)) {
            try {
                Files.createDirectories(move.to().getParent());
                Files.move(move.from(), move.to(), StandardCopyOption.ATOMIC_MOVE);
                LOG.info("moved {} to {}", move.from(), move.to());
            } catch (IOException e) {
                failedMoves.add(move);
                LOG.error(
                        "could not move {} to {}, so the renamed instance starts without it: {}",
                        move.from(),
                        move.to(),
                        e.toString());
            }
        }
    }
}
