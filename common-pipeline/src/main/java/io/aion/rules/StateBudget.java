package io.aion.rules;

import io.aion.topology.Names.Instance;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;

/**
 * The memory that the states of all running rules share, on the heap and in Redis. Every rule counts, but only a
 * {@code window} or a {@code compute} is refused, and only for a new value of {@code by}. Thread-safe.
 */
public final class StateBudget {

    /** More than the rules of release 0.2.0 could hold in its heap of 96 MiB. */
    private static final long MIN_HEAP_BYTES = 96 << 20;
    /** Half of Redis's memory. Payloads may take the other half. */
    private static final long REDIS_BYTES = 64 << 20;

    /** The limit for running and removed rules together. It leaves room for their overrun, and for 10 MiB of snapshots. */
    private static final long REDIS_BYTES_WITH_UNUSED = 96 << 20;

    private static final int WARNING_PERCENT = 80;
    /** Rules of equal size overtake each other, so refusing only the largest would not stop them. */
    private static final int OVERRUN_PERCENT = 110;

    private record Member(StateSize size, boolean isRefusable) {}

    private record Share(Instance instance, double percent, boolean isRefusable) {}

    /** The usage of the heap or of Redis. The largest share comes first. */
    private record Usage(List<Share> shares, double percent, String budget) {}

    private final Map<Instance, Member> members = new ConcurrentHashMap<>();
    private final long heapBytes;
    private final String heapAdvice;
    private volatile long unusedBytes;

    /**
     * Creates a budget of a third of the heap. A rule that restarts holds its state twice, and AION needs the rest.
     *
     * @param heapAdvice tells the operator how to get a larger heap
     */
    public StateBudget(long maxHeapBytes, String heapAdvice) {
        heapBytes = Math.max(MIN_HEAP_BYTES, maxHeapBytes / 3);
        this.heapAdvice = heapAdvice;
    }

    /** Puts a rule's state under this budget, in place of an earlier state of that instance. */
    public void add(Instance instance, Rule rule, RuleState state) {
        members.put(instance, new Member(state.size, rule instanceof WindowRule || rule instanceof ComputeRule));
        state.budgetCheck = () -> requireRoom(instance);
    }

    /** Stops counting all rules but these. */
    public void retain(List<Instance> instances) {
        members.keySet().retainAll(instances);
    }

    /** Sets the bytes that Redis holds for removed rules, and for other states that are set aside. */
    public void setUnusedBytes(long bytes) {
        unusedBytes = bytes;
    }

    /** Returns the text of a health alert if the budget is nearly used up. */
    public Optional<String> warning() {
        return Optional.of(usage())
                .filter(usage -> usage.percent >= WARNING_PERCENT)
                .map(StateBudget::describe);
    }

    private void requireRoom(Instance instance) {
        Usage usage = usage();
        List<Share> refusable = usage.shares.stream().filter(Share::isRefusable).toList();
        // The rules that are too small to be refused take at most a tenth of the budget together.
        boolean isAmongLargest = refusable.stream()
                .limit(usage.percent < OVERRUN_PERCENT ? 1 : refusable.size())
                .anyMatch(share -> share.instance.equals(instance) && share.percent >= 10.0 / refusable.size());
        if (usage.percent >= 100 && isAmongLargest) {
            throw new RuleRefusalException(instance.service() + " can't take a new value of 'by': " + describe(usage));
        }
    }

    /** Returns the usage of the heap or of Redis, whichever is higher. */
    private Usage usage() {
        Usage heap = usage(StateSize::heapBytes, heapBytes, "on the heap. " + heapAdvice);
        long redisBytes = Math.clamp(REDIS_BYTES_WITH_UNUSED - unusedBytes, 1 << 20, REDIS_BYTES);
        String cause = ", because the states of removed or changed rules take " + (unusedBytes >> 20)
                + " MiB. AION deletes those states after " + RuleState.UNUSED_RETENTION_DAYS + " days.";
        Usage redis = usage(StateSize::redisBytes, redisBytes, "in Redis" + (redisBytes < REDIS_BYTES ? cause : "."));
        return heap.percent > redis.percent ? heap : redis;
    }

    private Usage usage(ToLongFunction<StateSize> bytes, long limit, String place) {
        List<Share> shares = members.entrySet().stream()
                .map(e -> new Share(
                        e.getKey(), 100.0 * bytes.applyAsLong(e.getValue().size) / limit, e.getValue().isRefusable))
                .sorted(Comparator.comparingDouble(Share::percent).reversed())
                .toList();
        return new Usage(shares, shares.stream().mapToDouble(Share::percent).sum(), (limit >> 20) + " MiB " + place);
    }

    private static String describe(Usage usage) {
        List<String> largest = usage.shares.stream()
                .limit(3)
                .map(share -> share.instance.service() + " (" + (int) share.percent + " %)")
                .toList();
        return "the rules use " + (int) usage.percent + " % of their shared memory budget. The largest are "
                + String.join(", ", largest)
                + ". Give them fewer fields, or a 'by' field with fewer values. The budget is " + usage.budget;
    }
}
