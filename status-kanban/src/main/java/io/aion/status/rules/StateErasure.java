package io.aion.status.rules;

import io.aion.rules.Erasure;
import io.aion.services.Microservice;
import io.aion.services.PersonalData;
import io.aion.services.ServicesFile;
import io.aion.services.shape.Shape.Choice;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.Span;
import io.aion.spring.erase.Wanted;
import io.aion.status.rules.plan.RuleGroups;
import java.time.Instant;
import java.util.List;

/** Says what an erasure means for the states of rules. */
public final class StateErasure {

    private final Wanted wanted;
    private final ServicesFile file;

    /** The file says whose kanban reach which rule. */
    public StateErasure(Wanted wanted, ServicesFile file) {
        this.wanted = wanted;
        this.file = file;
    }

    /** What goes from the state of the rule with this name. For one thread. */
    public Erasure in(String rule) {
        Span span = wanted.span();
        if (span == null) {
            Wanted.Choice choice = wanted.new Choice();
            return (metadata, time) -> choice.kanban(metadata, rule, Instant.ofEpochMilli(time));
        }
        // A state does not say who sent a value. The fields tell personal values from a recipe that is just as old.
        List<String> fields = file.microservice(span.service())
                .flatMap(Microservice::personalData)
                .map(PersonalData::metadata)
                .orElse(List.of());
        boolean whole = fields.isEmpty() && rule.equals(span.service());
        // Nobody knows any more who has sent to a removed rule.
        boolean reached = file.microservice(rule).isEmpty()
                || RuleGroups.before(file, rule).contains(span.service());
        return (metadata, time) -> reached
                && span.has(Instant.ofEpochMilli(time))
                && (whole || Person.isNamed(metadata, fields, _ -> true));
    }
}
