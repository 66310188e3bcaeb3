package io.aion.rules;

/**
 * Limits the work that one kanban may cause in a rule. If the rule splits the kanban, the budget is shared with the
 * downstream rules that process the parts in the same commit. The budget counts work instead of measuring time, so that
 * the result does not depend on the device's load. Not thread-safe.
 */
public final class WorkBudget {

    /**
     * The maximum amount by which the outputs may exceed the input, as measured by {@link Metadata#estimateSize}. Committing
     * them needs about five times as much heap.
     */
    private static final long MAX_GROWTH_BYTES = 4 << 20;

    private static final int MAX_SPLIT_PARTS = 10_000;

    /** The maximum number of steps in evaluating expressions. It is five times the limit of a single expression. */
    private static final long MAX_STEPS = 5_000_000;

    private long growthBytes;
    private int splitParts;
    private long steps;

    /** Charges the bytes by which the outputs exceed their input. */
    void addGrowth(long bytes) {
        growthBytes += bytes;
        check();
    }

    /** Charges one output of a {@code split}. */
    void addSplitPart() {
        splitParts++;
        check();
    }

    void addSteps(long amount) {
        steps += amount;
        check();
    }

    /**
     * Checks the limits.
     *
     * @throws RuleRefusalException with the cause and advice, if a limit is exceeded
     */
    public void check() {
        if (growthBytes > MAX_GROWTH_BYTES) {
            throw new RuleRefusalException("the kanban would grow by more than " + (MAX_GROWTH_BYTES >> 20)
                    + " MiB while this rule and the following rules process it. "
                    + (splitParts > 1
                            ? "'split' creates one kanban per list element, each with a copy of every field except the list."
                                    + " Filter the elements with 'where', or remove large fields with 'drop' in an earlier compute rule"
                            : "Put large data in a file instead of the metadata"));
        }
        if (splitParts > MAX_SPLIT_PARTS) {
            throw new RuleRefusalException("'split' would turn this kanban into more than " + MAX_SPLIT_PARTS
                    + " kanban in this rule and the rules that follow; send shorter lists, or filter with 'where'");
        }
        if (steps > MAX_STEPS) {
            throw new RuleRefusalException(
                    "processing the kanban takes more than " + MAX_STEPS
                            + " steps to evaluate in this rule and the rules that follow. If you use 'split', move calculations that are the same for every list element to an earlier rule");
        }
    }
}
