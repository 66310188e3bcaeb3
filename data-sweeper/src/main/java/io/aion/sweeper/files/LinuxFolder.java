package io.aion.sweeper.files;

import io.aion.sweeper.files.LinuxMemory.Part;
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
 */
final class LinuxFolder implements OpenFolder {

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
    private static final int MAJOR = 136;
    private static final int MINOR = 140;

    /** The unit of {@code stx_blocks}, on every file system. */
    private static final int BLOCK_BYTES = 512;

    private static final int HAS_BLOCKS = 0x400;
    private static final int HAS_BTIME = 0x800;
    /** The {@code statx} mask: type, modification time, inode, size, blocks and creation time. */
    private static final int MASK = 0x1 | 0x40 | 0x100 | 0x200 | HAS_BLOCKS | HAS_BTIME;

    private static final int S_IFMT = 0xf000;
    private static final int S_IFDIR = 0x4000;

    private static final int AT_SYMLINK_NOFOLLOW = 0x100;
    private static final int AT_EMPTY_PATH = 0x1000;
    private static final int AT_FDCWD = -100;

    private final LinuxMemory memory;
    /** This folder's native buffers, with the names and attributes of the current batch. */
    private final Part part;

    private final int fd;
    private final boolean isRoot;

    private LinuxFolder(LinuxMemory memory, Part part, int fd, boolean isRoot) {
        this.memory = memory;
        this.part = part;
        this.fd = fd;
        this.isRoot = isRoot;
    }

    static LinuxFolder of(Path path) throws IOException {
        LinuxMemory memory = new LinuxMemory();
        Part part = memory.acquire();
        byte[] name = path.toString().getBytes(LinuxCalls.NAME_CHARSET);
        // Pass the path as a zero-terminated string, in the buffer for entry names.
        part.names.asSlice(0, name.length).copyFrom(MemorySegment.ofArray(name));
        part.names.set(ValueLayout.JAVA_BYTE, name.length, (byte) 0);
        int opened = LinuxCalls.open(part.error(0), AT_FDCWD, part.address(0), true);
        if (opened < 0) {
            IOException failure = LinuxCalls.failure(part.error(0), path.toString());
            memory.close();
            throw failure;
        }
        return new LinuxFolder(memory, part, opened, true);
    }

    @Override
    public FileId id() throws IOException {
        // With an empty name and AT_EMPTY_PATH, statx describes the open folder itself.
        select("");
        stat(0, 0, AT_EMPTY_PATH);
        check(0);
        return entryId(0);
    }

    /**
     * Caches an entry's attributes. A failure is stored as a negated {@code errno} in the mode, and {@link #check}
     * throws it.
     */
    private void stat(int worker, int index, int flags) {
        MemorySegment error = part.error(worker);
        if (LinuxCalls.statx(error, fd, part.address(index), flags, MASK, part.stat(worker)) < 0) {
            part.modes[index] = -LinuxCalls.errno(error);
            return;
        }
        ByteBuffer stat = part.statView(worker);
        long modified = millis(stat, STX_MTIME);
        part.modes[index] = stat.getShort(STX_MODE) & 0xffff;
        part.modified[index] = modified;
        part.created[index] = (stat.getInt(STX_MASK) & HAS_BTIME) == 0 ? modified : millis(stat, STX_BTIME);
        long length = stat.getLong(STX_SIZE);
        part.bytes[index] = (stat.getInt(STX_MASK) & HAS_BLOCKS) == 0
                ? length
                : Math.min(length, stat.getLong(STX_BLOCKS) * BLOCK_BYTES);
        part.devices[index] = device(stat);
        part.inodes[index] = stat.getLong(STX_INO);
    }

    private void check(int index) throws IOException {
        if (part.modes[index] < 0) {
            throw LinuxCalls.failure(-part.modes[index], name(index));
        }
    }

    /** Combines the major and minor device numbers, as C's {@code makedev} does. */
    private static long device(ByteBuffer stat) {
        long major = stat.getInt(MAJOR) & 0xffff_ffffL;
        long minor = stat.getInt(MINOR) & 0xffff_ffffL;
        return (major & 0xffff_f000L) << 32 | (major & 0xfff) << 8 | (minor & 0xffff_ff00L) << 12 | minor & 0xff;
    }

    @Override
    public int readBatch() throws IOException {
        int count = 0;
        while (count == 0) {
            long bytes = LinuxCalls.getdents(part.error(0), fd, part.names.address(), LinuxMemory.DIRENT_BYTES);
            if (bytes < 0) {
                throw LinuxCalls.failure(part.error(0), "");
            }
            if (bytes == 0) {
                return 0;
            }
            for (int at = 0; at < bytes; at += part.view.getShort(at + D_RECLEN) & 0xffff) {
                if (!isDotEntry(at + D_NAME)) {
                    part.offsets[count++] = at + D_NAME;
                }
            }
        }
        return count;
    }

    /** Returns whether the name is {@code .} or {@code ..}. */
    private boolean isDotEntry(int name) {
        ByteBuffer names = part.view;
        return names.get(name) == '.'
                && (names.get(name + 1) == 0 || (names.get(name + 1) == '.' && names.get(name + 2) == 0));
    }

    @Override
    public void select(String name) {
        part.names.setString(0, name);
        part.offsets[0] = 0;
    }

    @Override
    public String name(int index) {
        return part.names.getString(part.offsets[index], StandardCharsets.UTF_8);
    }

    @Override
    public void stat(int worker, int index) {
        stat(worker, index, AT_SYMLINK_NOFOLLOW);
    }

    @Override
    public void copyTo(int index, TreeWalker.Entry entry) throws IOException {
        check(index);
        TreeWalker.Kind kind = switch (part.modes[index] & S_IFMT) {
            // The two literals are S_IFREG and S_IFLNK.
            case S_IFDIR -> TreeWalker.Kind.FOLDER;
            case 0x8000 -> TreeWalker.Kind.FILE;
            case 0xa000 -> TreeWalker.Kind.LINK;
            default -> TreeWalker.Kind.OTHER;
        };
        entry.set(kind, part.bytes[index], part.modified[index], part.created[index]);
    }

    private boolean isFolder(int index) {
        return (part.modes[index] & S_IFMT) == S_IFDIR;
    }

    @Override
    public FileId entryId(int index) {
        return new FileId(part.devices[index], part.inodes[index]);
    }

    /** Reads a {@code statx_timestamp} (seconds and nanoseconds) as epoch milliseconds. */
    private static long millis(ByteBuffer stat, int at) {
        return stat.getLong(at) * 1_000 + stat.getInt(at + Long.BYTES) / 1_000_000;
    }

    @Override
    public OpenFolder open(int index) throws IOException {
        int opened = LinuxCalls.open(part.error(0), fd, part.address(index), false);
        if (opened < 0) {
            throw LinuxCalls.failure(part.error(0), name(index));
        }
        return new LinuxFolder(memory, memory.acquire(), opened, false);
    }

    @Override
    public void delete(int worker, int index) throws IOException {
        if (LinuxCalls.unlink(part.error(worker), fd, part.address(index), isFolder(index)) < 0) {
            throw LinuxCalls.failure(part.error(worker), name(index));
        }
    }

    @Override
    public void close() {
        LinuxCalls.close(part.error(0), fd);
        if (isRoot) {
            memory.close();
        } else {
            memory.release(part);
        }
    }
}
