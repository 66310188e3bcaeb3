package io.aion.examples.hostwatch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses counters from the lines of {@code /proc} files (see proc(5)). Does no I/O, so that it is easy to test. */
final class ProcFiles {

    /** {@code /proc/diskstats} always uses this sector size, regardless of the disk's real one. */
    private static final double SECTOR_BYTES = 512;

    private ProcFiles() {}

    /** Returns the busy and total ticks of every CPU, with keys such as {@code cpu.total} and {@code cpu0.busy}. */
    static Map<String, Double> cpu(List<String> stat) {
        Map<String, Double> ticks = new LinkedHashMap<>();
        for (String line : stat) {
            if (line.startsWith("cpu")) {
                String[] fields = line.split("\\s+");
                double total = 0;
                // Field 0 is the CPU's name. Fields 9 and 10 (guest, guest_nice) are skipped, because user and nice
                // already include them.
                for (int i = 1; i < Math.min(fields.length, 9); i++) {
                    total += Double.parseDouble(fields[i]);
                }
                // Fields 4 and 5 are idle and iowait.
                double idle = Double.parseDouble(fields[4]) + Double.parseDouble(fields[5]);
                ticks.put(fields[0] + ".busy", total - idle);
                ticks.put(fields[0] + ".total", total);
            }
        }
        return ticks;
    }

    /** Returns the fraction of memory in use, from 0 to 1, with the key {@code memory.used}. */
    static Map<String, Double> memory(List<String> meminfo) {
        Map<String, Double> kibibytes = new LinkedHashMap<>();
        for (String line : meminfo) {
            String[] fields = line.split("[:\\s]+");
            if (fields.length >= 2) {
                kibibytes.put(fields[0], Double.parseDouble(fields[1]));
            }
        }
        double total = kibibytes.getOrDefault("MemTotal", 1.0);
        double available = kibibytes.getOrDefault("MemAvailable", total);
        return Map.of("memory.used", 1 - available / total);
    }

    /**
     * Returns the bytes read and written by every disk and partition, with keys such as {@code disk.vda.read}. Skips
     * loop devices and RAM disks.
     */
    static Map<String, Double> disks(List<String> diskstats) {
        Map<String, Double> bytes = new LinkedHashMap<>();
        for (String line : diskstats) {
            String[] fields = line.strip().split("\\s+");
            // Field 2 is the device name. Fields 5 and 9 are the sectors read and written.
            if (fields.length >= 10 && !isLoopOrRamDisk(fields[2])) {
                bytes.put("disk." + fields[2] + ".read", Double.parseDouble(fields[5]) * SECTOR_BYTES);
                bytes.put("disk." + fields[2] + ".written", Double.parseDouble(fields[9]) * SECTOR_BYTES);
            }
        }
        return bytes;
    }

    /** Returns the bytes received and sent by every network interface, with keys such as {@code net.eth0.in}. */
    static Map<String, Double> network(List<String> netDev) {
        Map<String, Double> bytes = new LinkedHashMap<>();
        for (String line : netDev) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                String name = line.substring(0, colon).strip();
                List<String> fields = new ArrayList<>(
                        List.of(line.substring(colon + 1).strip().split("\\s+")));
                // Fields 0 and 8 are the bytes received and sent.
                bytes.put("net." + name + ".in", Double.parseDouble(fields.get(0)));
                bytes.put("net." + name + ".out", Double.parseDouble(fields.get(8)));
            }
        }
        return bytes;
    }

    private static boolean isLoopOrRamDisk(String device) {
        return device.startsWith("loop") || device.startsWith("ram");
    }
}
