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
public record FinishedKey(String connectionKey, int number, String device) {

    private static final String DEVICE = "." + Names.DEVICE_PREFIX;

    /** Parses a routing key. Returns empty for a single word, which is never an output's key. */
    public static Optional<FinishedKey> read(String routingKey) {
        int last = routingKey.lastIndexOf('.');
        if (last < 0) {
            return Optional.empty();
        }
        int deviceStart = last + 1 - DEVICE.length();
        if (deviceStart > 0 && routingKey.startsWith(DEVICE, deviceStart)) {
            Optional<FinishedKey> key = parseLocal(routingKey.substring(0, deviceStart));
            if (key.isPresent() && key.get().number > 0) {
                FinishedKey local = key.get();
                String device = Names.unescape(routingKey.substring(last + 1));
                return Optional.of(new FinishedKey(local.connectionKey, local.number, device));
            }
        }
        return parseLocal(routingKey);
    }

    private static Optional<FinishedKey> parseLocal(String routingKey) {
        int last = routingKey.lastIndexOf('.');
        return last < 0
                ? Optional.empty()
                : Optional.of(new FinishedKey(
                        Names.unescape(routingKey.substring(0, last)), number(routingKey.substring(last + 1)), ""));
    }

    private static int number(String text) {
        // At most nine digits always fit an int.
        boolean digits = !text.isEmpty() && text.length() <= 9;
        for (int i = 0; digits && i < text.length(); i++) {
            digits = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return digits ? Integer.parseInt(text) : 0;
    }
}
