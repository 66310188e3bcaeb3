package io.aion.rules;

/** The rules {@code window} whose outputs reach another one. Their series close at different moments, so that one must wait. */
@FunctionalInterface
public interface EarlierWindows {

    /** For a rule that follows no window. */
    EarlierWindows NONE = (_, _) -> false;

    /** Whether a window is still to come that ends within these times, both included, in milliseconds since the epoch. */
    boolean owe(long from, long until);
}
