package io.aion.sweeper.api;

import io.aion.spring.ProblemException;
import io.aion.spring.ResponseType;
import io.aion.spring.TimeParameter;
import io.aion.spring.audit.AuditEntry;
import io.aion.spring.audit.AuditFilter;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.sweeper.erase.ErasedCounts;
import io.aion.sweeper.erase.Eraser;
import io.aion.sweeper.erase.Erasure;
import io.aion.sweeper.erase.RetentionStatus;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** HTTP API for requesting erasures of personal data and following their progress. */
@RestController
public record ErasureController(Eraser eraser, Clock clock) {

    private static final Pattern SERVICE_NAME = Pattern.compile("[A-Za-z0-9._-]{1,59}");

    /**
     * The progress of all erasures.
     *
     * @param erasures the requested erasures, newest first
     * @param terms the retention status of each microservice whose personal data has a retention period
     */
    record Report(List<View> erasures, List<RetentionStatus> terms) {}

    /**
     * An erasure, without any data that identifies a person.
     *
     * @param asked the request time
     * @param what the description of the data to erase
     * @param gone the counts of the data erased so far
     * @param waits the reasons why data remains. For a completed erasure, they describe the data that AION cannot erase
     * @param tried the time of the last attempt; null before the first
     * @param done the completion time, at which nothing erasable was left; null while AION is still retrying
     */
    record View(
            String id,
            Instant asked,
            String what,
            ErasedCounts gone,
            List<String> waits,
            @Nullable Instant tried,
            @Nullable Instant done) {

        static View of(Erasure erasure) {
            List<String> reasons = Stream.concat(erasure.waits().stream(), erasure.remains().stream())
                    .toList();
            return new View(
                    erasure.id(),
                    erasure.asked(),
                    erasure.description(),
                    erasure.gone(),
                    reasons,
                    erasure.tried(),
                    erasure.done());
        }
    }

    /**
     * A request to erase the data of either a person or a microservice.
     *
     * @param person ID of the person, as it appears in the metadata
     * @param from start of the range, as a time or a duration before now; empty for no limit. The range applies only to
     *     a microservice: the data of a person is always erased completely
     * @param to end of the range, in the same format; empty means the current time
     * @param dryRun whether to only count the data
     */
    record Request(
            @Nullable String person,
            @Nullable String service,
            @Nullable String from,
            @Nullable String to,
            boolean dryRun) {}

    /** Lists erasures and retention periods. The response contains no name or ID of a person. */
    @GetMapping("/api/erasures")
    Report report() {
        return new Report(eraser.erasures().stream().map(View::of).toList(), eraser.retentionStatuses());
    }

    /** Erases personal data, or counts it in a dry run. Responds after the first attempt. */
    @PostMapping("/api/erasures")
    @ResponseType(View.class)
    void erase(@RequestBody Request request, HttpServletRequest call, HttpServletResponse response) throws IOException {
        Eraser.Request validated = validate(request);
        if (!request.dryRun() && eraser.isFull()) {
            throw ProblemException.conflict(
                    "too many requests to erase data are unfinished; run 'aionctl get erasures' to see why");
        }
        Future<Erasure> result = request.dryRun() ? eraser.dryRun(validated) : eraser.erase(validated);
        KeepAliveResponse.write(result, View::of, response);
        if (request.dryRun()) {
            AuditFilter.skip(call);
        } else if (result.state() == Future.State.SUCCESS) {
            View erasure = View.of(result.resultNow());
            // The audit entry says "begun" for an erasure that is still open.
            AuditFilter.describe(call, erasure.what(), erasure.done() == null ? "begun" : AuditEntry.DONE);
        } else {
            AuditFilter.describe(call, "", result.isDone() ? "failed" : "begun");
        }
    }

    /**
     * The response to a restart of all erasures.
     *
     * @param erasures the number of restarted erasures
     */
    record RestartResponse(int erasures) {}

    /** Repeats all erasures, for use after a restored backup has brought erased data back. */
    @PostMapping("/api/erasures/again")
    @ResponseType(RestartResponse.class)
    void again(HttpServletResponse response) throws IOException {
        KeepAliveResponse.write(eraser.restartAll(), RestartResponse::new, response);
    }

    private Eraser.Request validate(Request request) {
        String person = Objects.requireNonNullElse(request.person(), "");
        String service = Objects.requireNonNullElse(request.service(), "");
        if (person.isEmpty() == service.isEmpty()) {
            throw ProblemException.badRequest("specify either a person or a service to erase, but not both");
        }
        if (person.length() > Person.MAX_LENGTH) {
            throw ProblemException.badRequest(
                    "the ID of a person may have at most " + Person.MAX_LENGTH + " characters");
        }
        if (!person.isEmpty() && eraser.personFields().isEmpty()) {
            throw ProblemException.conflict(
                    "services.yml does not specify which metadata fields identify a person. Add the fields to a"
                            + " microservice, such as personalData: {metadata: [person.id]}");
        }
        if (!service.isEmpty() && !SERVICE_NAME.matcher(service).matches()) {
            throw ProblemException.badRequest("'service' is not a valid microservice name");
        }
        Instant now = clock.instant();
        Instant from = parseTime("from", request.from(), Instant.EPOCH, now);
        Instant to = parseTime("to", request.to(), now, now);
        if (!from.isBefore(to) || to.isAfter(now)) {
            throw ProblemException.badRequest("'from' must be earlier than 'to', and 'to' must not be in the future");
        }
        return new Eraser.Request(person, new ServiceTimeRange(service, from, to));
    }

    private static Instant parseTime(String parameter, @Nullable String value, Instant defaultValue, Instant now) {
        return value == null || value.isEmpty()
                ? defaultValue
                : TimeParameter.parse(value, now)
                        .orElseThrow(
                                () -> ProblemException.badRequest(parameter + " must be " + TimeParameter.FORMATS));
    }
}
