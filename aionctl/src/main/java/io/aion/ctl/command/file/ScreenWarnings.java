package io.aion.ctl.command.file;

import io.aion.ctl.trial.engine.Wiring;
import io.aion.lists.LimitsReader;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Warns about generated dashboards ("screens") that can't show all machines.
 *
 * <p>There are two causes. The machines may need more time-series charts ("curves") than AION keeps. Or a dashboard
 * entry for a single machine may refer to a microservice that reads several machines.
 *
 * @param folder the folder with the machine lists, to which a connector's "machines" setting may refer
 */
record ScreenWarnings(Path folder, ServicesFile file) {

    List<String> list() {
        List<String> warnings = new ArrayList<>();
        long curvesPerMachine = file.pages().values().stream()
                .flatMap(ScreenWarnings::repeatedCurves)
                .distinct()
                .count();
        for (UserPage page : file.pages().values()) {
            String prefix = "page " + page.name() + ": warning: ";
            long maxMachines = ShowItem.Repeat.MAX_CURVES / Math.max(1, curvesPerMachine);
            repeatedCurves(page)
                    .map(ShowItem.FieldPath::service)
                    .distinct()
                    .filter(name -> machineCount(name) > maxMachines)
                    .forEach(name -> warnings.add(prefix + "only " + maxMachines + " of the " + machineCount(name)
                            + " machines of '" + name
                            + "' get a curve (a live chart), because the maximum number of curves is "
                            + ShowItem.Repeat.MAX_CURVES
                            + ". To show all machines, write 'value' instead of 'curve'. Then add {tags: " + name
                            + "} to the page to see the history of each value"));
            Stream.concat(
                            page.curveFields().stream().map(ShowItem.FieldPath::service),
                            ShowItem.ofType(ShowItem.Tags.class, page.show()).stream()
                                    .map(ShowItem.Tags::service))
                    .distinct()
                    .filter(name -> machinesReadBy(name) > 1)
                    .forEach(
                            name -> warnings.add(
                                    prefix + "'" + name
                                            + "' reads several machines, but its 'curve' or 'tags' item on this page can show only one machine. To repeat the item for each machine, move it under 'rows: machine.name'"));
        }
        return warnings;
    }

    /** Returns the fields that get a curve in each repeated row or tile. */
    private static Stream<ShowItem.FieldPath> repeatedCurves(UserPage page) {
        return page.repeats().stream()
                .flatMap(repeat -> ShowItem.ofType(ShowItem.Reading.class, repeat.show()).stream())
                .filter(ShowItem.Reading::curve)
                .map(ShowItem.Reading::field);
    }

    /**
     * Returns the number of machines whose readings a microservice sends. For a rule (a built-in microservice that
     * processes kanban), counts the machines of the connectors that feed it.
     */
    private int machineCount(String name) {
        Wiring wiring = new Wiring(file, Set.of());
        return wiring.isRule(name)
                ? wiring.upstream(List.of(name), wiring::isRule).stream()
                        .mapToInt(this::machinesReadBy)
                        .sum()
                : machinesReadBy(name);
    }

    private int machinesReadBy(String name) {
        Microservice reader = file.microservice(name).orElseThrow();
        return reader.settings().get("machines") instanceof Map<?, ?> inlineMachines
                ? inlineMachines.size()
                : LimitsReader.readMachineNames(folder, reader).size();
    }
}
