package io.aion.services.shape;

import io.aion.services.Fault;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.Shape.Group;
import io.aion.services.yaml.InvalidYamlException;
import io.aion.services.yaml.YamlDocument;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Parses AION's configuration files other than {@code services.yml}, in the same way as that file. It reports all
 * faults (errors and warnings) at once, with their lines and hints.
 */
public final class ConfigFileParser {

    private ConfigFileParser() {}

    /**
     * The result of parsing a file.
     *
     * @param fields the parsed content, present if and only if there are no errors
     * @param faults all errors and warnings, sorted by line
     */
    public record Result(Optional<Fields> fields, List<Fault> faults) {
        public Result {
            faults = List.copyOf(faults);
        }
    }

    /**
     * Parses a file. It never throws for invalid input.
     *
     * @param content its bytes; an empty file has no fields
     * @param fileName the name to use in messages
     * @param keys the keys that the file may have
     * @param checks the validations across keys, which see only the values of the right shape
     */
    public static Result parse(byte[] content, String fileName, Group keys, BiConsumer<Fields, Faults> checks) {
        Faults faults = new Faults(fileName);
        Optional<Fields> fields = Optional.empty();
        try {
            Optional<YamlDocument> document = IndentationRepair.read(content, keys);
            boolean hasMisplacedEntries = document.isPresent() && IndentationCheck.report(document.get(), keys, faults);
            fields = document.isEmpty()
                    ? Optional.of(new Fields(Map.of(), Set.of(), FilePosition.START))
                    : new ShapeReader(document.get(), faults)
                            .read(document.get().root(), keys, "the file")
                            .map(Fields.class::cast);
            // After an indentation error, skip the checks, which would report the misplaced entries as missing.
            fields.filter(parsed -> !hasMisplacedEntries).ifPresent(parsed -> checks.accept(parsed, faults));
        } catch (InvalidYamlException e) {
            faults.error(e.position(), String.valueOf(e.getMessage()), e.hint());
        } catch (StackOverflowError e) {
            faults.error(FilePosition.START, "the file is nested too deeply to be read");
        }
        return new Result(faults.errorCount() == 0 ? fields : Optional.empty(), faults.sorted());
    }
}
