package io.aion.avis.userpages;

import io.aion.avis.logs.search.ErrorLineController;
import io.aion.avis.series.Curve;
import io.aion.avis.series.SeriesStore;
import io.aion.avis.userpages.followed.Thing;
import io.aion.avis.userpages.pipeline.ServiceCalls;
import io.aion.avis.userpages.show.AlarmHistory;
import io.aion.avis.userpages.show.ShownThings;
import io.aion.catalog.Trait;
import io.aion.lists.LimitsReader;
import io.aion.rules.LimitTable;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.ShowItem;
import io.aion.services.ShowItem.FieldPath;
import io.aion.services.UserPage;
import io.aion.spring.CallerHeaders;
import io.aion.spring.HealthFacts;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The HTTP endpoints through which AION's operator UI inspects the user-defined pages of {@code services.yml}. A
 * "thing" is the item, such as a machine, that one tile or row of a user-defined page shows.
 */
@RestController
public record PagesController(UserPages userPages, SeriesStore series, ErrorLineController errorLines, Clock clock) {

    /**
     * A tile or row whose next value is overdue.
     *
     * @param field the kanban field that identifies the tile or row
     * @param name the value of that field, such as a machine's name
     * @param at the time of the last value
     */
    record SilentThing(String field, String name, Instant at) {}

    /**
     * The facts about a plant that rarely change.
     *
     * @param timeZone the time zone in services.yml, or empty
     * @param machines the machines in the connectors' {@code machines} settings, and the things that tiles and rows
     *     show
     */
    record Plant(String timeZone, List<Machine> machines, List<PageLink> pages) {}

    /**
     * A machine of the plant.
     *
     * @param service the microservice that sends the machine's kanban
     * @param by the name of the kanban field that identifies the machine
     * @param thing the machine's name, which is the value of that field
     */
    record Machine(String service, String by, String thing) {}

    /**
     * Where a page is served.
     *
     * @param host the address of a Kubernetes node, or empty for the host of the operator UI
     */
    record PageLink(String title, String scheme, String host, int port) {

        static PageLink of(UserPage page, String nodeAddress) {
            // Only a page with a NodePort needs a host. An IPv6 address goes in brackets.
            String host = page.nodePort() == 0 ? "" : nodeAddress.contains(":") ? "[" + nodeAddress + "]" : nodeAddress;
            String title = page.title().isEmpty() ? page.name() : page.title();
            String scheme = page.certificate().isEmpty() ? "http" : "https";
            return new PageLink(title, scheme, host, host.isEmpty() ? page.port() : page.nodePort());
        }
    }

    /** Lists the pages, each with the reason if it can't be served. */
    @GetMapping("/api/pages")
    List<UserPages.State> pages() {
        return userPages.states();
    }

    /** Returns the time zone, the machines and the pages of this device. */
    @GetMapping("/api/pages/plant")
    Plant plant() {
        ServicesFile file = userPages.servicesFile();
        Set<Machine> machines = new LinkedHashSet<>();
        for (Microservice connector : file.microservices().values()) {
            // A connector lists its machines either directly in its settings, or in a separate file.
            Collection<?> machineNames = connector
                                    .readyMade()
                                    .map(readyMade -> readyMade.settings().get("machines"))
                                    .orElse("")
                            instanceof Map<?, ?> inlineMachines
                    ? inlineMachines.keySet()
                    : LimitsReader.readMachineNames(userPages.dependencies().servicesDir(), connector);
            machineNames.forEach(
                    name -> machines.add(new Machine(connector.name(), LimitTable.MACHINE_FIELD, name.toString())));
        }
        userPages
                .things()
                .forEach((repeat, things) -> things.all()
                        .forEach(thing -> things.senders(thing)
                                .forEach(service -> machines.add(new Machine(service, repeat.by(), thing.name())))));
        List<PageLink> links = file.pages().values().stream()
                .map(page -> PageLink.of(page, System.getenv().getOrDefault("KUBERNETES_NODE_ADDRESS", "")))
                .toList();
        return new Plant(file.timeZone().map(ZoneId::getId).orElse(""), List.copyOf(machines), links);
    }

    /**
     * Returns the newest logged events of all alarm rules. The response's {@code reached} is the time back to which the
     * log was read. Pass it as {@code to} to get older events.
     *
     * @param thing a machine's name; alarms about other machines are omitted
     * @param from the start, in epoch milliseconds
     * @param to the end, in epoch milliseconds; 0 means the current time
     */
    @GetMapping("/api/pages/alarms")
    AlarmHistory.Part alarms(
            @RequestParam(defaultValue = "") String thing,
            @RequestParam(defaultValue = "0") String from,
            @RequestParam(defaultValue = "0") String to)
            throws InterruptedException {
        ServicesFile file = userPages.servicesFile();
        List<String> rules = file.microservices().values().stream()
                .filter(service -> service.has(Trait.RAISES_ALARMS))
                .map(Microservice::name)
                .toList();
        // The last argument allows access to every field, because this endpoint serves the operator UI.
        return new AlarmHistory(file, rules, (_, _) -> true)
                .read(new ServiceCalls(userPages.dependencies()), thing, from, to, (_, _) -> "");
    }

    /** Returns this service's input for the device's health check. */
    @GetMapping("/api/facts/avis-backend")
    HealthFacts.Avis facts() {
        Map<String, String> problems = new TreeMap<>();
        userPages.states().forEach(page -> problems.put(page.name(), page.problem()));
        problems.values().removeIf(String::isEmpty);
        return new HealthFacts.Avis(errorLines.counts(), problems);
    }

    /** Lists the tiles and rows whose values are overdue, longest silence first. */
    @GetMapping("/api/pages/silent")
    List<SilentThing> silent() {
        List<SilentThing> overdue = new ArrayList<>();
        userPages.things().forEach((repeat, things) -> {
            for (Thing thing : things.all()) {
                things.latestValue(thing)
                        .filter(value -> value.isOverdue(clock.millis()))
                        .ifPresent(value -> overdue.add(
                                new SilentThing(repeat.by(), thing.name(), Instant.ofEpochMilli(value.at()))));
            }
        });
        return overdue.stream()
                .distinct()
                .sorted(Comparator.comparing(SilentThing::at))
                .toList();
    }

    /**
     * Removes the thing {@code name} from all tiles and rows that identify their things by {@code field}, and from
     * their alarm rules. The thing's next kanban adds it again.
     */
    @PostMapping("/api/pages/forget")
    void forget(@RequestParam String field, @RequestParam String name, HttpServletRequest request)
            throws InterruptedException {
        for (Map.Entry<ShowItem.Repeat, ShownThings> entry : userPages.things().entrySet()) {
            Optional<Thing> thing = entry.getValue().find(name);
            if (entry.getKey().by().equals(field) && thing.isPresent()) {
                entry.getValue().forget(thing.get(), CallerHeaders.user(request));
            }
        }
    }

    /** Returns the chart data ("curve") of a field for the last {@code span} milliseconds. */
    @GetMapping("/api/curve")
    Curve curve(
            @RequestParam String service,
            @RequestParam String field,
            @RequestParam(defaultValue = "3600000") String span) {
        return series.curve(new FieldPath(service, field), span);
    }
}
