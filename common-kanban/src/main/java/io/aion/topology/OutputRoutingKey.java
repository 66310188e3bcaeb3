package io.aion.topology;

import java.util.Optional;

/**
 * The parsed routing key of an output: {@code <connectionKey>.<number>}, optionally followed by
 * {@code .device.<device>}.
 *
 * @param connectionKey selects an entry of {@code nextService}; may be empty
 * @param number the sending instance; 0 if the key has no valid number
 * @param device the device that {@code nextDeviceName} addressed; empty for normal routing
 */
public record OutputRoutingKey(String connectionKey, int number, String device) {

    private static final String DEVICE_SEPARATOR = "." + Names.DEVICE_PREFIX;

    /** Parses a routing key. Returns empty for a single word, which is never an output's key. */
    public static Optional<OutputRoutingKey> parse(String routingKey) {
        int lastDot = routingKey.lastIndexOf('.');
        if (lastDot < 0) {
            return Optional.empty();
        }
        int deviceStart = lastDot + 1 - DEVICE_SEPARATOR.length();
        if (deviceStart > 0 && routingKey.startsWith(DEVICE_SEPARATOR, deviceStart)) {
            Optional<OutputRoutingKey> key = parseLocal(routingKey.substring(0, deviceStart));
            if (key.isPresent() && key.get().number > 0) {
                OutputRoutingKey local = key.get();
                String device = Names.unescape(routingKey.substring(lastDot + 1));
                return Optional.of(new OutputRoutingKey(local.connectionKey, local.number, device));
            }
        }
        return parseLocal(routingKey);
    }

    private static Optional<OutputRoutingKey> parseLocal(String routingKey) {
        int lastDot = routingKey.lastIndexOf('.');
        return lastDot < 0
                ? Optional.empty()
                : Optional.of(new OutputRoutingKey(
                        Names.unescape(routingKey.substring(0, lastDot)),
                        parseInstanceNumber(routingKey.substring(lastDot + 1)),
                        ""));
    }

    private static int parseInstanceNumber(String text) {
        // At most nine digits always fit an int.
        boolean allDigits = !text.isEmpty() && text.length() <= 9;
        for (int i = 0; allDigits && i < text.length(); i++) {
            allDigits = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return allDigits ? Integer.parseInt(text) : 0;
    }
}
