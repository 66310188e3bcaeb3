package io.aion.status.watch;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Map;

/**
 * The time slices and priorities of threads (sched_setattr(2)). From Linux 6.12 on, a thread that wakes up may take the core from one with a longer
 * slice. A slice needs no privilege, and does not change a thread's share of the processors. Older kernels ignore it.
 */
final class TimeSlices {

    /** The number of sched_setattr, for which the C library has no function; sched_getattr is the next one. 0 where it is unknown. */
    private static final long SET_ATTRIBUTES = System.getProperty("os.name").equals("Linux")
                    && TimeSlices.class.getModule().isNativeAccessEnabled()
            ? Map.of("amd64", 314, "aarch64", 274).getOrDefault(System.getProperty("os.arch"), 0)
            : 0;

    /** The size of {@code struct sched_attr}, and the offsets of its fields. */
    private static final int SIZE = 48;

    private static final int POLICY = 4;
    private static final int FLAGS = 8;
    private static final int NICE = 16;
    private static final int PRIORITY = 20;
    private static final int RUNTIME = 24;

    private static final int SCHED_OTHER = 0;
    private static final int SCHED_RR = 2;
    private static final long RESET_ON_FORK = 0x01;
    private static final long KEEP_POLICY = 0x08;

    private TimeSlices() {}

    /** Linked at the first call, which takes some 50 ms. */
    private static final class SystemCall {
        static final MethodHandle HANDLE = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                        FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                        Linker.Option.firstVariadicArg(1));
    }

    /** The slice of a thread in nanoseconds; 0 if the kernel does not tell it. */
    static long of(String thread) {
        try (Arena arena = Arena.ofConfined()) {
            return read(arena, thread).get(JAVA_LONG, RUNTIME);
        }
    }

    /**
     * Does nothing if the thread has ended, belongs to another user, or was given another policy or a higher priority.
     *
     * @param nanos 0 for the kernel's default
     * @param inherited whether the threads and processes that it starts get this slice too
     */
    static void set(String thread, long nanos, boolean inherited) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = read(arena, thread);
            if (attributes.get(JAVA_INT, 0) > 0
                    && attributes.get(JAVA_INT, POLICY) == SCHED_OTHER
                    && attributes.get(JAVA_INT, NICE) >= 0) {
                attributes.set(JAVA_LONG, RUNTIME, nanos);
                // With KEEP_POLICY, Linux ignores RESET_ON_FORK.
                attributes.set(JAVA_LONG, FLAGS, inherited ? KEEP_POLICY : RESET_ON_FORK);
                call(SET_ATTRIBUTES, thread, attributes, 0);
            }
        }
    }

    /**
     * Does nothing if the thread has ended, or Linux does not allow it.
     *
     * @param priority of {@code SCHED_RR}, from 1; 0 makes it an ordinary thread
     */
    static void setPriority(String thread, int priority) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = read(arena, thread);
            if (attributes.get(JAVA_INT, 0) > 0) {
                attributes.set(JAVA_INT, POLICY, priority == 0 ? SCHED_OTHER : SCHED_RR);
                attributes.set(JAVA_INT, PRIORITY, priority);
                attributes.set(JAVA_LONG, RUNTIME, 0);
                call(SET_ATTRIBUTES, thread, attributes, 0);
            }
        }
    }

    /** All zeros if the call fails. */
    private static MemorySegment read(Arena arena, String thread) {
        MemorySegment attributes = arena.allocate(SIZE, Long.BYTES);
        if (SET_ATTRIBUTES > 0) {
            call(SET_ATTRIBUTES + 1, thread, attributes, SIZE);
        }
        return attributes;
    }

    private static void call(long number, String thread, MemorySegment attributes, long third) {
        try {
            long unused = (long)
                    SystemCall.HANDLE.invokeExact(number, Long.parseLong(thread), attributes.address(), third, 0L);
        } catch (Throwable e) {
            throw new IllegalStateException("a call of Linux threw", e);
        }
    }
}
