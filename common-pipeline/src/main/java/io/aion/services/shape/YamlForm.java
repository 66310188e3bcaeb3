package io.aion.services.shape;

import io.aion.services.At;
import io.aion.services.Fault;
import io.aion.services.Faults;
import io.aion.services.shape.Item.Fields;
import io.aion.services.shape.Shape.Group;
import io.aion.services.yaml.WrongYaml;
import io.aion.services.yaml.YamlDocument;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Reads a further file of AION, such as the rules of a service, as {@code services.yml} is read: every fault at once, each with
 * its line and what to do.
 */
public final class YamlForm {

    private YamlForm() {}

    /**
     * The answer to reading a file.
     *
     * @param fields what the file says; present exactly when no fault is an error
     * @param faults errors and warnings in the order of their lines
     */
    public record Answer(Optional<Fields> fields, List<Fault> faults) {
        public Answer {
            faults = List.copyOf(faults);
        }
    }

    /**
     * Reads a file. It never throws: what is wrong is in the answer.
     *
     * @param content its bytes; a file without content has no fields
     * @param fileName what messages call it
     * @param keys that the file may have
     * @param checks what must hold between several keys; sees only what has the right shape
     */
    public static Answer read(byte[] content, String fileName, Group keys, BiConsumer<Fields, Faults> checks) {
        Faults faults = new Faults(fileName);
        Optional<Fields> fields = Optional.empty();
        try {
            Optional<YamlDocument> document = IndentationRepair.read(content, keys);
            boolean misplaced = document.isPresent() && IndentationCheck.report(document.get(), keys, faults);
            fields = document.isEmpty()
                    ? Optional.of(new Fields(Map.of(), Set.of(), At.START))
                    : new ShapeReader(document.get(), faults)
                            .read(document.get().root(), keys, "the file")
                            .map(Fields.class::cast);
            // The checks would miss what is misplaced.
            fields.filter(read -> !misplaced).ifPresent(read -> checks.accept(read, faults));
        } catch (WrongYaml e) {
            faults.error(e.at(), String.valueOf(e.getMessage()), e.hint());
        } catch (StackOverflowError e) {
            faults.error(At.START, "the file is nested too deeply to be read");
        }
        return new Answer(faults.errors() == 0 ? fields : Optional.empty(), faults.inOrder());
    }
}
