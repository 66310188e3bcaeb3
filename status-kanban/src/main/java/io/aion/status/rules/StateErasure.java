package io.aion.status.rules;

import io.aion.rules.ErasureFilter;
import io.aion.services.Microservice;
import io.aion.services.PersonalData;
import io.aion.services.ServicesFile;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.status.rules.plan.RuleGroupPlanner;
import java.time.Instant;
import java.util.List;

/**
 * Translates a request to erase personal data into a filter for each rule's state. A rule is a built-in microservice,
 * such as a time window, that may remember values from earlier kanban. A request names either a person, or a span: a
 * time range of one microservice's data.
 */
public final class StateErasure {

    private final ErasureCriteria request;
    private final ServicesFile file;

    /** Creates the translation. {@code file} determines which microservices feed which rules. */
    public StateErasure(ErasureCriteria request, ServicesFile file) {
        this.request = request;
        this.file = file;
    }

    /** Returns the filter that selects what to erase from the named rule's state. The filter is not thread-safe. */
    public ErasureFilter forRule(String ruleName) {
        ServiceTimeRange span = request.span();
        if (span == null) {
            // The request names a person.
            ErasureCriteria.ItemMatcher matcher = request.new ItemMatcher();
            return (metadata, timeMillis) ->
                    matcher.matchesKanban(metadata, ruleName, Instant.ofEpochMilli(timeMillis));
        }
        // The state does not record which microservice sent a value. So erase a value only if it has one of the fields
        // that the span's microservice lists under personalData. Other values in the time range, such as a recipe,
        // stay.
        List<String> personalFields = file.microservice(span.service())
                .flatMap(Microservice::personalData)
                .map(PersonalData::metadata)
                .orElse(List.of());
        // If the span names this rule itself and no fields are listed, erase everything in the time range.
        boolean shouldEraseAll = personalFields.isEmpty() && ruleName.equals(span.service());
        // The senders of a removed rule are no longer known, so assume that it is affected.
        boolean isAffected = file.microservice(ruleName).isEmpty()
                || RuleGroupPlanner.upstreamOf(file, ruleName).contains(span.service());
        return (metadata, timeMillis) -> isAffected
                && span.contains(Instant.ofEpochMilli(timeMillis))
                && (shouldEraseAll || Person.anyFieldMatches(metadata, personalFields, _ -> true));
    }
}
