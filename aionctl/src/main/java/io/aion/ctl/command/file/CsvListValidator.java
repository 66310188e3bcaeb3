package io.aion.ctl.command.file;

import io.aion.catalog.Trait;
import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.output.Table;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.lists.ColumnMapping;
import io.aion.lists.LimitsFile;
import io.aion.lists.LimitsReader;
import io.aion.lists.ListFile;
import io.aion.lists.MachineList;
import io.aion.lists.TagList;
import io.aion.lists.TagRanges;
import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.ReadyMade;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import io.aion.services.split.SplitFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Validates the CSV lists of machines, tags and alarm limits that a {@code services.yml} refers to. A tag is a value to
 * read from a machine.
 */
final class CsvListValidator {

    private CsvListValidator() {}

    /**
     * Prints the errors and warnings of each list, and warnings about screens (generated dashboards) that can't show
     * all machines. A missing list is only a warning, because the device may have it.
     *
     * @param knownInvalidRows supplies the {@linkplain LimitsFile#invalidRowIds invalid rows} that AION has already
     * @throws CommandFailedException if a list has any other error
     */
    static void validate(Env env, Path folder, SplitFile splitFile, Supplier<Set<String>> knownInvalidRows) {
        refuseNewErrors(report(env, folder, splitFile), knownInvalidRows);
    }

    /** Like {@link #validate}, for the lists that {@link #report} has returned. */
    static void refuseNewErrors(List<Map.Entry<String, ListFile>> lists, Supplier<Set<String>> knownInvalidRows) {
        for (Map.Entry<String, ListFile> list : lists) {
            if (hasNewErrors(list.getValue(), knownInvalidRows)) {
                throw new CommandFailedException(ExitCode.WRONG_FILE, list.getKey() + " has errors");
            }
        }
    }

    /** Prints the same messages as {@link #validate}, but refuses nothing. Returns the lists with their names. */
    static List<Map.Entry<String, ListFile>> report(Env env, Path folder, SplitFile splitFile) {
        ServicesFile file = splitFile.overview();
        Set<String> messages = new LinkedHashSet<>();
        Map<String, List<String>> ignoredColumns = new LinkedHashMap<>();
        List<Map.Entry<String, ListFile>> lists = new ArrayList<>();
        Map<String, List<String>> tagsByAlarm = new LinkedHashMap<>();
        for (Microservice service : file.microservices().values()) {
            for (String name : NamedFiles.ofSettings(service)) {
                try {
                    if (parseList(folder, name, service, file).orElse(null) instanceof ListFile list) {
                        messages.addAll(list.faults());
                        messages.addAll(list.groupedWarnings());
                        messages.addAll(list instanceof LimitsFile limits ? limits.notes() : List.of());
                        // One file may be both a tag list and a list of limits. Warn only about columns that every use
                        // ignores.
                        ignoredColumns
                                .computeIfAbsent(name, _ -> new ArrayList<>(list.ignoredColumns()))
                                .retainAll(list.ignoredColumns());
                        lists.add(Map.entry(name, list));
                        if (list instanceof LimitsFile limits) {
                            tagsByAlarm.put(service.name(), limits.limits().tags());
                        }
                    }
                } catch (IOException e) {
                    messages.add(name + ": warning: this file can't be read on this machine, so it was not checked");
                }
            }
        }
        ignoredColumns.values().removeIf(List::isEmpty);
        ignoredColumns.forEach((name, columns) ->
                messages.add(name + ": warning: AION ignores these columns: " + String.join(", ", columns)));
        new SourceGraph(file)
                .sharedMachineWarnings(
                        reader -> LimitsReader.readMachineNames(folder, reader),
                        reader -> TagList.readUnits(folder, reader.readyMade().orElseThrow())
                                .keySet())
                .forEach(warning -> messages.add(warning.toString()));
        new SourceGraph(file)
                .badValueWarnings(alarm -> tagsByAlarm.getOrDefault(alarm.name(), List.of()))
                .forEach(warning -> messages.add(warning.toString()));
        splitFile.masterFile().ifPresent(masterFile -> messages.addAll(new ScreenWarnings(folder, masterFile).list()));
        splitFile
                .workerParts()
                .values()
                .forEach(part -> messages.addAll(new ScreenWarnings(folder, part.file()).list()));
        messages.forEach(message -> env.printErr(Table.printable(message)));
        return lists;
    }

    private static boolean hasNewErrors(ListFile list, Supplier<Set<String>> knownInvalidRows) {
        return !list.errors().isEmpty()
                && !(list instanceof LimitsFile limits
                        && limits.limits().isComplete()
                        && knownInvalidRows.get().containsAll(limits.invalidRowIds()));
    }

    /**
     * Parses a file that a built-in microservice (a ready-made) refers to. Returns empty if the file is not a CSV list
     * but, for example, a model.
     */
    private static Optional<ListFile> parseList(Path folder, String name, Microservice service, ServicesFile file)
            throws IOException {
        ReadyMade readyMade = service.readyMade().orElseThrow();
        if (LimitsFile.configuredPath(service).isPresent()) {
            LimitsFile limits = LimitsFile.of(
                    name, Files.readAllBytes(folder.resolve(name)), ColumnMapping.of(readyMade.settings()));
            namesSentTo(service, file, folder).ifPresent(limits::warnOfUnknownNames);
            limits.checkTypes(TagRanges.of(folder, file, service));
            return Optional.of(limits);
        }
        if (!readyMade.has(Trait.REACHES_MACHINE)) {
            return Optional.empty();
        }
        byte[] content = Files.readAllBytes(folder.resolve(name));
        // The file that the setting "machines" names is the machine list. Any other file is a tag list.
        return NamedFiles.refersTo(readyMade.settings().get("machines"), name)
                ? Optional.of(MachineList.of(name, content, readyMade))
                : Optional.of(TagList.of(name, content, readyMade));
    }

    /**
     * Returns the machine and tag names that may reach an alarm rule, to detect misspelt names in its limits. The
     * result is a superset: it has the senders' names, their setting keys and units, and the names that they take from their lists.
     *
     * <p>Returns empty if the names can't be determined: the rule has no sender, a sender is not a machine connector,
     * or a sender's list can't be read or has no rows.
     */
    private static Optional<Set<String>> namesSentTo(Microservice alarm, ServicesFile file, Path folder) {
        Set<String> names = new HashSet<>();
        for (String senderName : new Wiring(file, Set.of()).senders(alarm.name())) {
            Microservice sender = file.microservice(senderName).orElseThrow();
            if (!sender.has(Trait.REACHES_MACHINE)) {
                return Optional.empty();
            }
            names.add(senderName);
            sender.scalarSettings().forEach((path, value) -> {
                names.addAll(List.of(path.split("\\.")));
                if (path.startsWith("units.")) {
                    names.add(value);
                }
            });
            for (String listName : NamedFiles.ofSettings(sender)) {
                try {
                    ListFile list = parseList(folder, listName, sender, file).orElseThrow();
                    if (list.describeRows().isEmpty()) {
                        return Optional.empty();
                    }
                    names.addAll(list.names());
                } catch (IOException e) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(names).filter(_ -> !names.isEmpty());
    }
}
