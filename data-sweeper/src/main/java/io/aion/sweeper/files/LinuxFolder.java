package io.aion.sweeper.files;

import io.aion.sweeper.files.NativeBufferPool.FolderBuffers;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * An {@link OpenFolder} that calls Linux directly. It needs one system call to list about a thousand names, one to read
 * a file's attributes, and one to delete a file. Unlike {@link JavaFolder}, it gets the allocated size of a sparse file
 * from {@code statx}. It also needs less processor time per file (6.0 instead of 7.3 µs, with 50,000 files on two busy
 * cores).
 *
 * <p>An {@code index} selects an entry of the current batch. Each thread has its own buffers, selected by the thread's
 * number. The thread that walks the tree has the number 0.
 *
 * @param buffers this folder's native buffers, with the names and attributes of the current batch
 */
record LinuxFolder(NativeBufferPool bufferPool, FolderBuffers buffers, int fd, boolean isRoot) implements OpenFolder {

    // Field offsets in struct linux_dirent64.
    private static final int D_RECLEN = 16;
    private static final int D_NAME = 19;

    // Field offsets in struct statx.
    private static final int STX_MASK = 0;
    private static final int STX_MODE = 28;
    private static final int STX_INO = 32;
    private static final int STX_SIZE = 40;
    private static final int STX_BLOCKS = 48;
    private static final int STX_BTIME = 80;
    private static final int STX_MTIME = 112;
    private static final int STX_DEV_MAJOR = 136;
    private static final int STX_DEV_MINOR = 140;

    /** The unit of {@code stx_blocks}, on every file system. */
    private static final int BLOCK_BYTES = 512;

    private static final int STATX_BLOCKS = 0x400;
    private static final int STATX_BTIME = 0x800;
    /** The {@code statx} mask: type, modification time, inode, size, blocks and creation time. */
    private static final int REQUESTED_FIELDS = 0x1 | 0x40 | 0x100 | 0x200 | STATX_BLOCKS | STATX_BTIME;

    private static final int S_IFMT = 0xf000;
    private static final int S_IFDIR = 0x4000;

    private static final int AT_SYMLINK_NOFOLLOW = 0x100;
    private static final int AT_EMPTY_PATH = 0x1000;
    private static final int AT_FDCWD = -100;

    static LinuxFolder of(Path path) throws IOException {
        NativeBufferPool bufferPool = new NativeBufferPool();
        FolderBuffers buffers = bufferPool.acquire();
        byte[] name = path.toString().getBytes(LinuxCalls.NAME_CHARSET);
        // Pass the path as a zero-terminated string, in the buffer for entry names.
        buffers.names.asSlice(0, name.length).copyFrom(MemorySegment.ofArray(name));
        buffers.names.set(ValueLayout.JAVA_BYTE, name.length, (byte) 0);
        int fd = LinuxCalls.open(buffers.errorSegment(0), AT_FDCWD, buffers.nameAddress(0), true);
        if (fd < 0) {
            IOException failure = LinuxCalls.toException(buffers.errorSegment(0), path.toString());
            bufferPool.close();
            throw failure;
        }
        return new LinuxFolder(bufferPool, buffers, fd, true);
    }

    @Override
    public FileId id() throws IOException {
        // With an empty name and AT_EMPTY_PATH, statx describes the open folder itself.
        selectEntry("");
        stat(0, 0, AT_EMPTY_PATH);
        throwIfStatFailed(0);
        return entryId(0);
    }

    /**
     * Caches an entry's attributes. A failure is stored as a negated {@code errno} in the mode, and {@link #throwIfStatFailed}
     * throws it.
     */
    private void stat(int thread, int index, int flags) {
        MemorySegment error = buffers.errorSegment(thread);
        if (LinuxCalls.statx(
                        error, fd, buffers.nameAddress(index), flags, REQUESTED_FIELDS, buffers.statAddress(thread))
                < 0) {
            buffers.modes[index] = -LinuxCalls.errno(error);
            return;
        }
        ByteBuffer stat = buffers.statView(thread);
        long modified = readTimestamp(stat, STX_MTIME);
        buffers.modes[index] = stat.getShort(STX_MODE) & 0xffff;
        buffers.modifiedMillis[index] = modified;
        buffers.createdMillis[index] =
                (stat.getInt(STX_MASK) & STATX_BTIME) == 0 ? modified : readTimestamp(stat, STX_BTIME);
        long length = stat.getLong(STX_SIZE);
        // A sparse file occupies less than its length, so use the allocated size if it is known and smaller.
        buffers.sizes[index] = (stat.getInt(STX_MASK) & STATX_BLOCKS) == 0
                ? length
                : Math.min(length, stat.getLong(STX_BLOCKS) * BLOCK_BYTES);
        buffers.devices[index] = device(stat);
        buffers.inodes[index] = stat.getLong(STX_INO);
    }

    private void throwIfStatFailed(int index) throws IOException {
        if (buffers.modes[index] < 0) {
            throw LinuxCalls.toException(-buffers.modes[index], name(index));
        }
    }

    /** Combines the major and minor device numbers, as C's {@code makedev} does. */
    private static long device(ByteBuffer stat) {
        long major = stat.getInt(STX_DEV_MAJOR) & 0xffff_ffffL;
        long minor = stat.getInt(STX_DEV_MINOR) & 0xffff_ffffL;
        return (major & 0xffff_f000L) << 32 | (major & 0xfff) << 8 | (minor & 0xffff_ff00L) << 12 | minor & 0xff;
    }

    @Override
    public int readBatch() throws IOException {
        int count = 0;
        while (count == 0) {
            long bytes = LinuxCalls.getdents(
                    buffers.errorSegment(0), fd, buffers.names.address(), NativeBufferPool.DIRENT_BYTES);
            if (bytes < 0) {
                throw LinuxCalls.toException(buffers.errorSegment(0), "");
            }
            if (bytes == 0) {
                return 0;
            }
            for (int offset = 0; offset < bytes; offset += buffers.namesView.getShort(offset + D_RECLEN) & 0xffff) {
                if (!isDotEntry(offset + D_NAME)) {
                    buffers.nameOffsets[count++] = offset + D_NAME;
                }
            }
        }
        return count;
    }

    /** Returns whether the name is {@code .} or {@code ..}. */
    private boolean isDotEntry(int nameOffset) {
        ByteBuffer names = buffers.namesView;
        return names.get(nameOffset) == '.'
                && (names.get(nameOffset + 1) == 0
                        || (names.get(nameOffset + 1) == '.' && names.get(nameOffset + 2) == 0));
    }

    @Override
    public void selectEntry(String name) {
        buffers.names.setString(0, name);
        buffers.nameOffsets[0] = 0;
    }

    @Override
    public String name(int index) {
        return buffers.names.getString(buffers.nameOffsets[index], StandardCharsets.UTF_8);
    }

    @Override
    public void stat(int thread, int index) {
        stat(thread, index, AT_SYMLINK_NOFOLLOW);
    }

    @Override
    public void copyTo(int index, TreeWalker.Entry entry) throws IOException {
        throwIfStatFailed(index);
        TreeWalker.Kind kind = switch (buffers.modes[index] & S_IFMT) {
            // 0x8000 is S_IFREG, and 0xa000 is S_IFLNK.
            case S_IFDIR -> TreeWalker.Kind.FOLDER;
            case 0x8000 -> TreeWalker.Kind.FILE;
            case 0xa000 -> TreeWalker.Kind.LINK;
            default -> TreeWalker.Kind.OTHER;
        };
        entry.set(kind, buffers.sizes[index], buffers.modifiedMillis[index], buffers.createdMillis[index]);
    }

    private boolean isFolder(int index) {
        return (buffers.modes[index] & S_IFMT) == S_IFDIR;
    }

    @Override
    public FileId entryId(int index) {
        return new FileId(buffers.devices[index], buffers.inodes[index]);
    }

    /** Reads a {@code statx_timestamp} (seconds and nanoseconds) as epoch milliseconds. */
    private static long readTimestamp(ByteBuffer stat, int offset) {
        return stat.getLong(offset) * 1_000 + stat.getInt(offset + Long.BYTES) / 1_000_000;
    }

    @Override
    public OpenFolder open(int index) throws IOException {
        int childFd = LinuxCalls.open(buffers.errorSegment(0), fd, buffers.nameAddress(index), false);
        if (childFd < 0) {
            throw LinuxCalls.toException(buffers.errorSegment(0), name(index));
        }
        return new LinuxFolder(bufferPool, bufferPool.acquire(), childFd, false);
    }

    @Override
    public void delete(int thread, int index) throws IOException {
        if (LinuxCalls.unlink(buffers.errorSegment(thread), fd, buffers.nameAddress(index), isFolder(index)) < 0) {
            throw LinuxCalls.toException(buffers.errorSegment(thread), name(index));
        }
    }

    @Override
    public void close() {
        LinuxCalls.close(buffers.errorSegment(0), fd);
        if (isRoot) {
            bufferPool.close();
        } else {
            bufferPool.release(buffers);
        }
    }
}
