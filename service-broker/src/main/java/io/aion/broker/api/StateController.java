package io.aion.broker.api;

import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.messaging.state.StoredState;
import io.aion.spring.AionHome;
import io.aion.spring.ProblemException;
import io.aion.spring.audit.AuditFilter;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists and repairs the state that a program keeps with AION's client. */
@RestController
public record StateController(InstanceReconciler reconciler, AionHome home) {

    /**
     * An entry or a timer.
     *
     * @param kind {@code entry} or {@code timer}
     * @param value an entry's value as JSON, or a timer's due time
     */
    public record Item(String kind, String name, String value) {}

    /**
     * Lists an instance's entries and timers, with the first 200 characters of each value. The values may be
     * confidential, so the request is a POST, which needs the API token and is audited.
     */
    @PostMapping("/api/services/{name}/{number}/state")
    public List<Item> list(@PathVariable String name, @PathVariable int number) throws IOException {
        StoredState state = StoredState.peek(folder(name, number));
        List<Item> items = new ArrayList<>();
        new TreeMap<>(state.entries()).forEach((entry, json) -> {
            items.add(new Item("entry", entry, json.length() > 200 ? json.substring(0, 200) + "…" : json));
        });
        for (StoredState.StoredTimer timer : state.timers()) {
            Instant due = Instant.ofEpochMilli(timer.dueTimeMillis());
            items.add(new Item("timer", timer.name(), due.toString()));
        }
        return items;
    }

    /** Removes an entry, and returns it with its whole value. AION stops the microservice meanwhile. */
    @DeleteMapping("/api/services/{name}/{number}/state")
    public List<Item> remove(
            @PathVariable String name, @PathVariable int number, @RequestParam String entry, HttpServletRequest request)
            throws IOException, InterruptedException {
        AuditFilter.describe(request, "remove '" + entry + "' from the state of " + name + "_" + number, "done");
        Path folder = folder(name, number);
        // Check this first, so that a typing error does not restart the program.
        if (!StoredState.peek(folder).entries().containsKey(entry)) {
            throw ProblemException.notFound("the state of " + name + " has no entry '" + entry + "'");
        }
        for (var instance : reconciler.instances()) {
            if (instance.name().equals(name) && instance.state().equals("running") && !instance.up()) {
                throw ProblemException.conflict(name + " runs outside AION, for example in an IDE. Stop it first");
            }
        }
        FutureTask<String> edit = new FutureTask<>(() -> StoredState.remove(folder, entry));
        reconciler.editWhileStopped(name, edit);
        try {
            // A program may take 2 minutes to stop.
            return List.of(new Item("entry", entry, edit.get(3, TimeUnit.MINUTES)));
        } catch (ExecutionException | TimeoutException e) {
            throw ProblemException.conflict("the entry is not removed yet; list the state to check. Cause: " + e);
        }
    }

    private Path folder(String name, int number) {
        Path folder = home.data().resolve(name + "_" + number).resolve(".state");
        if (!folder.toFile().isDirectory()) {
            throw ProblemException.notFound(name + " instance " + number + " has stored no state on this device");
        }
        return folder;
    }
}
