package io.aion.lists;

import io.aion.services.ReadyMade;
import io.aion.testing.FuzzTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Fuzzes the parsers of two kinds of CSV file: alarm limits, and tag lists (the addresses of a PLC's variables). They
 * must report each problem as an error or warning, and never throw. {@code FuzzTarget} mutates the examples.
 */
class ListFuzzTest extends FuzzTarget {

    private static final List<String> CONNECTORS = List.of("modbus", "s7", "logix", "opcua", "mitsubishi");

    @Override
    protected void parse(byte[] input) {
        LimitsFile.of("limits.csv", input).limits();
        TagList.of("tags.csv", input, new ReadyMade(CONNECTORS.get(input.length % CONNECTORS.size()), Map.of()));
    }

    @Override
    protected List<byte[]> examples() throws IOException {
        String limits = "machine;tag;high;low;deadband;for;priority;text\np1;bar;1,5;-2;0,1;5s;high;\"a \"\"b\"\"\"\n";
        return List.of(
                Files.readAllBytes(Path.of("../examples/plant/limits.csv")),
                Files.readAllBytes(Path.of("../examples/plant/tags.csv")),
                limits.getBytes(StandardCharsets.UTF_16),
                limits.getBytes(StandardCharsets.UTF_8),
                "Name\tAlarm text\tClass\tTrigger tag\tTrigger bit\tLimit\tLimit mode\nA\tjam\tErrors\tword.1\t3\t5\tHigher\n"
                        .getBytes(StandardCharsets.UTF_8));
    }
}
