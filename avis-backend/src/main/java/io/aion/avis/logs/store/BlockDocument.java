package io.aion.avis.logs.store;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.LineLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The MongoDB document for a {@link Block}, the metadata of consecutive log lines of one service. Times are in epoch
 * milliseconds.
 *
 * @param id the sequence number of the first line
 * @param last the sequence number of the last line
 * @param lines the number of lines
 * @param bytes the size in the store
 * @param arrived the arrival time of the last line
 * @param from the earliest timestamp of a line
 * @param to the latest timestamp of a line
 * @param worst the most severe level of a line
 * @param reached the read positions, up to which each instance's output is stored
 */
@Document("logs")
record BlockDocument(
        @Id long id,
        long last,
        String service,
        int lines,
        long bytes,
        long arrived,
        long from,
        long to,
        String worst,
        List<OutputPosition> reached) {

    /** Stored as a list rather than a map, because instance names may contain dots, which field names should not. */
    record OutputPosition(String instance, String position) {}

    static BlockDocument of(Block block) {
        List<OutputPosition> positions = block.readPositions().entrySet().stream()
                .map(entry -> new OutputPosition(entry.getKey(), entry.getValue()))
                .toList();
        return new BlockDocument(
                block.id(),
                block.lastSequence(),
                block.service(),
                block.lineCount(),
                block.storedBytes(),
                block.arrivedAt(),
                block.minTimestamp(),
                block.maxTimestamp(),
                block.maxLevel().apiName(),
                positions);
    }

    Block toBlock() {
        Map<String, String> positions =
                reached.stream().collect(Collectors.toMap(OutputPosition::instance, OutputPosition::position));
        return new Block(
                id,
                last,
                service,
                lines,
                bytes,
                arrived,
                from,
                to,
                LineLevel.fromApiName(worst).orElse(LineLevel.NONE),
                positions);
    }
}
