package io.aion.catalog;

/** Stands for {@code null} among the settings of a ready-made, whose maps hold no nulls. */
public enum NullSetting {
    NULL;

    @Override
    public String toString() {
        return "null";
    }
}
