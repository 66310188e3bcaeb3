package io.aion.spring;

import org.springframework.util.Assert;

/** Validates configuration values. A violation fails startup with a message that names the property. */
public final class PropertyAssert {

    private PropertyAssert() {}

    /**
     * Requires a positive value, because zero would disable whatever the property limits.
     *
     * @param property the full name, such as {@code aion.avis-backend.gateway.calls}
     * @throws IllegalArgumentException if the value is 0 or less
     */
    public static void requirePositive(String property, long value) {
        Assert.isTrue(value > 0, property + " must be more than 0");
    }
}
