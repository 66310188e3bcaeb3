package io.aion.catalog;

/**
 * Represents {@code null} in the settings of a ready-made (a built-in microservice), whose maps cannot contain nulls.
 */
public enum NullSetting {
    NULL;

    @Override
    public String toString() {
        return "null";
    }
}
