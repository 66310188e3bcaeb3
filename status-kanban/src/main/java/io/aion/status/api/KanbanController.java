package io.aion.status.api;

import io.aion.catalog.Trait;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.services.Microservice;
import io.aion.spring.ProblemException;
import io.aion.spring.ServicesView;
import io.aion.spring.audit.AuditFilter;
import io.aion.status.gateway.DirectSender;
import io.aion.status.watch.LiveBoard;
import io.aion.topology.Names.Instance;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Sends a kanban from an HTTP request directly to a microservice. */
@RestController
public record KanbanController(DirectSender sender, ServicesView servicesView, LiveBoard board) {

    /**
     * Sends the kanban in the request body to an instance. Responds with {@code {"id", "flow"}} once RabbitMQ has
     * confirmed it.
     *
     * @param replayOf the flow that a replayed kanban belongs to; if omitted, the kanban starts a new flow
     */
    @PostMapping("/api/services/{name}/{number}/kanban")
    @ResponseStatus(HttpStatus.ACCEPTED)
    public Map<String, String> send(
            @PathVariable String name,
            @PathVariable int number,
            @RequestParam(defaultValue = "") String replayOf,
            @RequestBody byte[] body,
            HttpServletRequest request)
            throws InterruptedException {
        requireInstance(name, number);
        Kanban kanban = KanbanCodec.fromJson(body);
        String id =
                replayOf.isEmpty() ? sender.send(name, number, kanban) : sender.replay(name, number, kanban, replayOf);
        String flow = replayOf.isEmpty() ? id : replayOf;
        AuditFilter.describe(request, name + " " + number + ", flow " + flow + auditedMetadata(name, kanban), "sent");
        board.recordManualSend(new Instance(name, number), id, flow);
        return Map.of("id", id, "flow", flow);
    }

    /**
     * Returns the metadata to record in the audit log. Personal data can't be erased from that log later. Metadata is
     * therefore recorded only for a microservice that talks to a machine and declares no personal data.
     */
    private String auditedMetadata(String name, Kanban kanban) {
        return servicesView
                .current()
                .microservice(name)
                .filter(service -> service.has(Trait.REACHES_MACHINE)
                        && service.personalData().isEmpty())
                .map(_ -> ": " + kanban.metadata())
                .orElse("");
    }

    private void requireInstance(String name, int number) {
        servicesView.reload();
        int scale = servicesView
                .current()
                .microservice(name)
                .filter(Microservice::hasQueue)
                .orElseThrow(() -> ProblemException.notFound("services.yml has no service '" + name
                        + "' that receives kanban" + servicesView.current().suggestionFor(name)))
                .scale();
        if (number < 1 || number > scale) {
            throw ProblemException.notFound(
                    "the instances of '" + name + "' are numbered 1 to " + scale + ", not " + number);
        }
    }
}
