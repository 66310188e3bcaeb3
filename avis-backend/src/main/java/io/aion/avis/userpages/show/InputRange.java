package io.aion.avis.userpages.show;

import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.ShowItem;
import io.aion.spring.ProblemException;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The type and limits of an input field on a dashboard.
 *
 * <p>If the input goes to a microservice that writes to a machine, the type and limits come from that microservice's
 * {@code write} setting. This setting maps each field to an address in the machine, and the address may include a type
 * and limits. Otherwise the input sends a number, unless services.yml marks it as a text input.
 *
 * @param isText whether the input sends a string
 * @param min the lower limit as written in the address; empty, like {@code max}, if there are no limits
 */
record InputRange(boolean isText, String min, String max) {

    private static final String NUMBER_REGEX = "-?[0-9]{1,40}(?:\\.[0-9]{1,40})?";
    /** Matches the limits at the end of an address, such as {@code 0..100}. */
    private static final Pattern TRAILING_LIMITS =
            Pattern.compile("\\s(" + NUMBER_REGEX + ")\\s*\\.\\.\\s*(" + NUMBER_REGEX + ")\\s*$");

    static InputRange of(Optional<Microservice> service, ShowItem.Input input) {
        String address = writeAddress(service, input.field().path()).orElse("");
        Matcher limits = TRAILING_LIMITS.matcher(address);
        return limits.find()
                ? new InputRange(false, limits.group(1), limits.group(2))
                : new InputRange(
                        input.text() || address.toUpperCase(Locale.ROOT).contains("STRING["), "", "");
    }

    /** Returns a field's address from a machine's {@code write} setting. */
    static Optional<String> writeAddress(Optional<Microservice> service, String field) {
        return service.flatMap(Microservice::readyMade)
                .map(ReadyMade::settings)
                .map(settings -> settings.get("write") instanceof Map<?, ?> write ? write.get(field) : null)
                .map(Object::toString);
    }

    /**
     * Converts typed input to the value for the kanban.
     *
     * @throws ProblemException if a number is invalid or outside the limits
     */
    Object parse(String typedValue) {
        if (isText) {
            return typedValue;
        }
        if (!typedValue.matches(NUMBER_REGEX)) {
            throw ProblemException.badRequest("the value must be a number, with a dot as the decimal separator");
        }
        BigDecimal number = new BigDecimal(typedValue);
        if (!min.isEmpty()
                && (number.compareTo(new BigDecimal(min)) < 0 || number.compareTo(new BigDecimal(max)) > 0)) {
            throw ProblemException.badRequest("the value must be between " + min + " and " + max);
        }
        return number;
    }
}
