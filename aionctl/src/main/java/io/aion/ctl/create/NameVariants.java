package io.aion.ctl.create;

import java.util.Locale;
import java.util.Map;

/** Derives identifiers for the different languages from a microservice's name. */
final class NameVariants {

    private NameVariants() {}

    /**
     * Returns the value of each template placeholder for the name. For {@code 3d.scan-A}, {@code snake} is
     * {@code ms_3d_scan_a} (for modules), {@code Camel} is {@code Ms3dScanA} (for classes), and {@code lower} is
     * {@code 3d.scan-a} (for npm). The placeholder {@code name} is the unchanged name.
     */
    static Map<String, String> byPlaceholder(String name) {
        String[] parts = name.split("[^A-Za-z0-9]+");
        StringBuilder camelCase = new StringBuilder();
        for (String part : parts) {
            camelCase.append(part.substring(0, 1).toUpperCase(Locale.ROOT)).append(part.substring(1));
        }
        String snakeCase = String.join("_", parts).toLowerCase(Locale.ROOT);
        // An identifier must not start with a digit.
        boolean startsWithDigit = Character.isDigit(name.charAt(0));
        return Map.of(
                "name",
                name,
                "lower",
                name.toLowerCase(Locale.ROOT),
                "snake",
                startsWithDigit ? "ms_" + snakeCase : snakeCase,
                "Camel",
                startsWithDigit ? "Ms" + camelCase : camelCase.toString());
    }
}
