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
 * Sets the time slices and priorities of threads with sched_setattr(2). Since Linux 6.12, a waking thread can preempt
 * one with a longer slice. Setting a slice needs no privileges and does not change the thread's CPU share. Older
 * kernels ignore it.
 */
final class TimeSlices {

    /**
     * The system call number of sched_setattr, which the C library does not wrap, or 0 if it is unavailable.
     * sched_getattr has the next number.
     */
    private static final long SET_ATTRIBUTES = System.getProperty("os.name").equals("Linux")
                    && TimeSlices.class.getModule().isNativeAccessEnabled()
            ? Map.of("amd64", 314, "aarch64", 274).getOrDefault(System.getProperty("os.arch"), 0)
            : 0;

    /**
     * The size of {@code struct sched_attr}, and the offsets of its fields. The field {@code sched_runtime} holds the
     * slice.
     */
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

    /** Defers linking, which takes about 50 ms, until the first call. */
    private static final class SystemCall {
        static final MethodHandle HANDLE = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                        FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                        Linker.Option.firstVariadicArg(1));
    }

    /** Returns a thread's slice in nanoseconds, or 0 if the kernel does not report it. */
    static long get(String thread) {
        try (Arena arena = Arena.ofConfined()) {
            return read(arena, thread).get(JAVA_LONG, RUNTIME);
        }
    }

    /**
     * Sets a thread's slice. Does nothing if the thread has ended, belongs to another user, or has another policy or a
     * raised priority.
     *
     * @param nanos the slice, or 0 for the kernel's default
     * @param inherited whether new child threads and processes inherit the slice
     */
    static void set(String thread, long nanos, boolean inherited) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = read(arena, thread);
            if (attributes.get(JAVA_INT, 0) > 0
                    && attributes.get(JAVA_INT, POLICY) == SCHED_OTHER
                    && attributes.get(JAVA_INT, NICE) >= 0) {
                attributes.set(JAVA_LONG, RUNTIME, nanos);
                // Set only one of the two flags, because Linux ignores "reset on fork" together with "keep policy".
                attributes.set(JAVA_LONG, FLAGS, inherited ? KEEP_POLICY : RESET_ON_FORK);
                call(SET_ATTRIBUTES, thread, attributes, 0);
            }
        }
    }

    /**
     * Sets a thread's real-time priority. Does nothing if the thread has ended or permission is denied.
     *
     * @param priority the {@code SCHED_RR} priority, starting at 1, or 0 for normal scheduling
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

    /**
     * Returns a thread's {@code sched_attr}, or all zeros if the call fails. Its first field, the size, thus indicates
     * success.
     */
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
