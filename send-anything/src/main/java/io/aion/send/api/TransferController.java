package io.aion.send.api;

import io.aion.send.outgoing.CancelResult;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.spring.EventSubscribers;
import io.aion.spring.ProblemException;
import io.aion.spring.ResponseType;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** HTTP API for listing, pausing and cancelling transfers between devices. */
@RestController
@RequestMapping("/api/transfers")
public final class TransferController {

    private final TransferList transferList;
    private final DeviceSenders senders;
    private final EventSubscribers eventStreams;

    /**
     * Creates the controller.
     *
     * @param applicationContext the context whose shutdown closes the event streams
     */
    public TransferController(
            TransferList transferList, DeviceSenders senders, ConfigurableApplicationContext applicationContext) {
        this.transferList = transferList;
        this.senders = senders;
        this.eventStreams = new EventSubscribers("transfers", applicationContext);
    }

    /**
     * A request to pause or resume sending.
     *
     * @param paused whether to pause
     */
    record PauseRequest(@Nullable Boolean paused) {}

    /** Lists all devices with their transfers. */
    @GetMapping
    List<TransferList.DeviceView> transfers() {
        return transferList.listDevices();
    }

    /** Streams the list as server-sent events: once immediately, and then after changes, at most once a second. */
    @GetMapping("/events")
    @ResponseType(value = TransferList.DeviceView[].class, mediaType = "text/event-stream")
    void events(HttpServletResponse response) throws InterruptedException {
        eventStreams.serveChanges(
                response,
                null,
                () -> JsonMapper.shared().writeValueAsString(transferList.listDevices()),
                (events, json) -> events.send("", json.getBytes(StandardCharsets.UTF_8)));
    }

    /** Pauses or resumes sending to a device. */
    @PutMapping("/{device}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void pause(@PathVariable String device, @RequestBody PauseRequest request) {
        if (request.paused() == null) {
            throw ProblemException.badRequest("the field 'paused' is required; set it to true or false");
        }
        try {
            if (!senders.setPaused(device, request.paused())) {
                throw ProblemException.notFound("no microservice sends kanban to a device '" + device
                        + "'; 'aionctl get transfers' lists the devices");
            }
        } catch (IOException e) {
            throw ProblemException.conflict(
                    "nothing was changed, because the setting could not be saved: " + e.getMessage());
        }
    }

    /**
     * Cancels a transfer. Its kanban moves to the dead-letter queue, and the other device deletes the partial files.
     */
    @DeleteMapping("/{device}/{kanban}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void cancel(@PathVariable String device, @PathVariable String kanban) throws InterruptedException {
        CancelResult result = senders.cancel(device, kanban);
        if (result == CancelResult.TOO_LATE) {
            throw ProblemException.conflict(
                    "too late to cancel: device '" + device + "' already has all files of kanban " + kanban);
        }
        if (result == CancelResult.UNKNOWN) {
            throw ProblemException.notFound("kanban " + kanban + " is not being sent to device '" + device
                    + "'; 'aionctl get transfers' lists the current transfers");
        }
    }
}
