package io.aion.ctl.command.file;

import io.aion.ctl.ExitCode;
import io.aion.ctl.command.InputFile;
import io.aion.ctl.command.LocalCommand;
import io.aion.ctl.output.Table;
import io.aion.lists.ListFile;
import io.aion.routes.Backpressure;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Validates a services.yml without a running AION. */
@Command(
        name = "check",
        description = "Checks a services.yml as 'apply' does, without a running AION. Skips and lists the"
                + " checks that need a device.")
public final class CheckCommand extends LocalCommand {

    @Mixin
    private final ServicesFileParameter fileParameter = new ServicesFileParameter();

    @Option(
            names = "--rows",
            description = "Explains how AION interprets each row of your lists of limits, tags and machines.")
    private boolean showsRows;

    @Override
    public Integer call() {
        LocalServicesFile file = fileParameter.read(env());
        ServicesFile services = file.parsed().splitFile().overview();
        List<Map.Entry<String, ListFile>> lists =
                CsvListValidator.report(env(), file.folder(), file.parsed().splitFile());
        if (showsRows) {
            lists.stream()
                    .flatMap(list -> list.getValue().describeRows().stream())
                    .distinct()
                    .forEach(row -> env().println(Table.printable(row)));
        }
        CsvListValidator.refuseNewErrors(lists, Set::of);
        int serviceCount = services.microservices().size();
        env().println(Table.printable(InputFile.displayName(file.path().toString())) + " has no errors: " + serviceCount
                + (serviceCount == 1 ? " microservice" : " microservices"));
        // A ready-made is a built-in microservice. It needs no installed program, unless it has its own command.
        List<String> servicesWithProgram = services.microservices().values().stream()
                .filter(service ->
                        service.readyMade().isEmpty() || !service.command().isEmpty())
                .map(Microservice::name)
                .toList();
        printUnchecked("whether these secrets exist", file.parsed().secretNames());
        printUnchecked(
                "whether these workers are paired with the master, or are Kubernetes nodes",
                file.parsed().targetNodes());
        printUnchecked("whether the programs of these microservices are installed", servicesWithProgram);
        for (Microservice service : services.microservices().values()) {
            List<String> fields = new SourceGraph(services).splittingFields(service);
            if (!fields.isEmpty()) {
                env().println(Table.printable("'" + service.name() + "' has a separate alarm for each value of "
                        + String.join(" and ", fields)
                        + ". To group the alarms differently, set 'by' or 'combine: yes'"));
            }
        }
        // Alarm blockers are microservices on a branch parallel to an alarm rule. If their queue is full, their sender
        // blocks, and the rule gets no kanban either.
        List<String> alarmBlockers = new Backpressure(services).alarmBlockers();
        if (!alarmBlockers.isEmpty()) {
            env().println(
                            "if one of these microservices stays down and its disk buffer fills up, its sender is blocked, so the alarm rules get no kanban and alarms stop: "
                                    + Table.printable(String.join(", ", alarmBlockers))
                                    + ". If alarms matter more than the buffered kanban, give that microservice 'whenFull: dropOldest'");
        }
        return ExitCode.OK.code();
    }

    private void printUnchecked(String question, Collection<String> names) {
        if (!names.isEmpty()) {
            env().println("not checked without a running AION: " + question + ": "
                    + Table.printable(String.join(", ", names)));
        }
    }
}
