package io.aion.sweeper.files;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** A pool of native buffers for the system calls of one directory walk. Each open folder borrows a {@link FolderBuffers}. */
final class NativeBufferPool {

    /** The size of the buffer for directory entries, enough for about 1000 names. */
    static final int DIRENT_BYTES = 32 << 10;
    /** The maximum number of entries in that buffer. The shortest entry takes 24 bytes. */
    static final int MAX_ENTRIES = DIRENT_BYTES / 24;

    private static final int STATX_BYTES = 256;
    /** The size of a cache line. Per-thread buffers are aligned to it to avoid false sharing. */
    private static final int CACHE_LINE_BYTES = 64;

    private final Arena arena = Arena.ofShared();

    private final Deque<FolderBuffers> available = new ArrayDeque<>();

    /** The buffers of one open folder. */
    static final class FolderBuffers {
        /** The current batch of directory entries. */
        final MemorySegment names;
        /**
         * A view of {@link #names}. If the JVM uses only its C1 compiler, a buffer is faster to read than a segment.
         */
        final ByteBuffer namesView;
        /** The offset of each entry's name in {@link #names}. */
        final int[] nameOffsets = new int[MAX_ENTRIES];
        /** The modification time of each entry. The following arrays are also indexed by entry. */
        final long[] modifiedMillis = new long[MAX_ENTRIES];

        final long[] createdMillis = new long[MAX_ENTRIES];
        final long[] sizes = new long[MAX_ENTRIES];
        final long[] devices = new long[MAX_ENTRIES];
        final long[] inodes = new long[MAX_ENTRIES];
        /** The {@code st_mode} of each entry, or the negated {@code errno} if {@code statx} failed. */
        final int[] modes = new int[MAX_ENTRIES];
        /** One {@code statx} result buffer per thread. */
        private final MemorySegment[] statBuffers = new MemorySegment[DeletionThreads.THREAD_COUNT];

        private final ByteBuffer[] statViews = new ByteBuffer[DeletionThreads.THREAD_COUNT];
        private final MemorySegment[] errors = new MemorySegment[DeletionThreads.THREAD_COUNT];

        private FolderBuffers(Arena arena) {
            names = arena.allocate(DIRENT_BYTES, Long.BYTES);
            namesView = names.asByteBuffer().order(ByteOrder.nativeOrder());
            Arrays.setAll(statBuffers, _ -> arena.allocate(STATX_BYTES, CACHE_LINE_BYTES));
            Arrays.setAll(
                    statViews, thread -> statBuffers[thread].asByteBuffer().order(ByteOrder.nativeOrder()));
            Arrays.setAll(errors, _ -> detachFromArena(arena.allocate(LinuxCalls.ERROR_BYTES, CACHE_LINE_BYTES)));
        }

        /**
         * Returns the same memory without its tie to the arena. Java counts the running native calls that use a shared
         * arena, and the threads would contend for that counter. Detaching is safe, because no native call is made
         * after {@link NativeBufferPool#close}.
         */
        private static MemorySegment detachFromArena(MemorySegment memory) {
            return MemorySegment.ofAddress(memory.address()).reinterpret(memory.byteSize());
        }

        long nameAddress(int index) {
            return names.address() + nameOffsets[index];
        }

        /** Returns the address of a thread's {@code statx} buffer. */
        long statAddress(int thread) {
            return statBuffers[thread].address();
        }

        /** Returns a readable view of a thread's {@code statx} buffer. */
        ByteBuffer statView(int thread) {
            return statViews[thread];
        }

        /** Returns the segment that receives a thread's {@code errno}. */
        MemorySegment errorSegment(int thread) {
            return errors[thread];
        }
    }

    FolderBuffers acquire() {
        return available.isEmpty() ? new FolderBuffers(arena) : available.pop();
    }

    void release(FolderBuffers buffers) {
        available.push(buffers);
    }

    /** Frees all buffers. */
    void close() {
        arena.close();
    }
}
