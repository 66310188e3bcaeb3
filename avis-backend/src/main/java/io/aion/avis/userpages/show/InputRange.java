package io.aion.avis.userpages.show;

import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.ShowItem;
import io.aion.spring.Problem;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an {@code input} takes. The address in a machine's {@code write} says it; any other microservice gets a number, unless the input has {@code text}.
 *
 * @param text whether it sends a text
 * @param min as written in the address; empty without limits, as is {@code max}
 */
record InputRange(boolean text, String min, String max) {

    private static final String NUMBER = "-?[0-9]{1,40}(?:\\.[0-9]{1,40})?";
    private static final Pattern LIMITS = Pattern.compile("\\s(" + NUMBER + ")\\s*\\.\\.\\s*(" + NUMBER + ")\\s*$");

    static InputRange of(Optional<Microservice> service, ShowItem.Input input) {
        String address = address(service, input.field().path()).orElse("");
        Matcher limits = LIMITS.matcher(address);
        return limits.find()
                ? new InputRange(false, limits.group(1), limits.group(2))
                : new InputRange(
                        input.text() || address.toUpperCase(Locale.ROOT).contains("STRING["), "", "");
    }

    /** The entry of a machine's {@code write}. */
    static Optional<String> address(Optional<Microservice> service, String field) {
        return service.flatMap(Microservice::readyMade)
                .map(ReadyMade::settings)
                .map(settings -> settings.get("write") instanceof Map<?, ?> write ? write.get(field) : null)
                .map(Object::toString);
    }

    /**
     * What a person has typed, as the kanban gets it.
     *
     * @throws Problem if it is no number, or outside the limits
     */
    Object value(String typed) {
        if (text) {
            return typed;
        }
        if (!typed.matches(NUMBER)) {
            throw Problem.badRequest("the value must be a number, with a point before its decimals");
        }
        BigDecimal number = new BigDecimal(typed);
        if (!min.isEmpty()
                && (number.compareTo(new BigDecimal(min)) < 0 || number.compareTo(new BigDecimal(max)) > 0)) {
            throw Problem.badRequest("the value must be " + min + " to " + max);
        }
        return number;
    }
}
