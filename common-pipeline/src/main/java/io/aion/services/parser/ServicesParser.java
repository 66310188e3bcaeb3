package io.aion.services.parser;

import io.aion.services.DevicePart;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.ParsedServices;
import io.aion.services.ProgramPins;
import io.aion.services.ServicesFile;
import io.aion.services.check.DetectorChecks;
import io.aion.services.check.EdgeChecks;
import io.aion.services.check.EnvChecks;
import io.aion.services.check.ForeignFileDetector;
import io.aion.services.check.LoopCheck;
import io.aion.services.check.NameChecks;
import io.aion.services.check.OptionChecks;
import io.aion.services.check.PartialReadingChecks;
import io.aion.services.check.PlaceholderChecks;
import io.aion.services.check.PortChecks;
import io.aion.services.check.QueueChecks;
import io.aion.services.check.ReadyMadeChecks;
import io.aion.services.check.ResourceChecks;
import io.aion.services.check.RuleChecks;
import io.aion.services.check.ServicesCheck;
import io.aion.services.check.ServicesDraft;
import io.aion.services.check.TroubleCheck;
import io.aion.services.check.UserPageChecks;
import io.aion.services.keys.ModelBuilder;
import io.aion.services.keys.ServicesKeys;
import io.aion.services.shape.IndentationCheck;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.ShapeReader;
import io.aion.services.yaml.InvalidYamlException;
import io.aion.services.yaml.TextEncoding;
import io.aion.services.yaml.YamlDocument;
import io.aion.services.yaml.YamlReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Parses {@code services.yml}, or the equivalent {@code project.yml}. It never throws for invalid input, but returns
 * all faults (errors and warnings) at once.
 */
public final class ServicesParser {

    public static final List<ServicesCheck> CHECKS = List.of(
            new NameChecks(),
            new EdgeChecks(),
            new LoopCheck(),
            new OptionChecks(),
            new PortChecks(),
            new UserPageChecks(),
            new TroubleCheck(),
            new ResourceChecks(),
            new EnvChecks(),
            new ReadyMadeChecks(),
            new PlaceholderChecks(),
            new RuleChecks(),
            new DetectorChecks(),
            new QueueChecks(),
            new PartialReadingChecks());

    private ServicesParser() {}

    /**
     * Parses a new file.
     *
     * @param content its bytes, in an encoding that {@link TextEncoding} supports
     * @param fileName the name to use in messages
     */
    public static ParsedServices parse(byte[] content, String fileName) {
        return parseWith(content, new Faults(fileName), faults -> readNew(content, faults));
    }

    /**
     * Parses a file that AION has accepted before, such as a stored revision. This is more lenient than {@link #parse}:
     * earlier releases accepted wrong indentation and files without {@code microservices}, and such files must keep
     * their meaning.
     */
    public static ParsedServices parseAccepted(byte[] content, String fileName) {
        return parseWith(
                content,
                // The argument 'true' marks the file as accepted before, so Faults.errorIfNew reports only warnings.
                new Faults(fileName, true),
                faults -> YamlReader.read(content)
                        .map(document -> readFields(document, faults).map(fields -> validate(fields, faults)))
                        .orElse(Optional.of(ServicesFile.empty())));
    }

    private static ParsedServices parseWith(
            byte[] content, Faults faults, Function<Faults, Optional<ServicesFile>> reader) {
        Optional<ServicesFile> file = Optional.empty();
        try {
            file = reader.apply(faults);
            // If a master (a managing device) generated this file, read the trailing comments that pin the version of
            // each program folder. Ignore such comments in the master's own file, because the master always runs the
            // current content of its folders.
            if (DevicePart.masterOf(content).isPresent()) {
                file = file.map(part -> part.withPrograms(ProgramPins.read(content)));
            }
        } catch (InvalidYamlException e) {
            faults.error(e.position(), String.valueOf(e.getMessage()), e.hint());
        } catch (StackOverflowError e) {
            // The depth limits should prevent this, but no file may crash the service broker.
            faults.error(FilePosition.START, "the file is nested too deeply to be read");
        }
        return new ParsedServices(faults.errorCount() == 0 ? file : Optional.empty(), faults.sorted());
    }

    private static Optional<ServicesFile> readNew(byte[] content, Faults faults) {
        YamlDocument document = ForeignFileDetector.parseDocument(content);
        boolean hasMisplacedEntries = IndentationCheck.report(document, ServicesKeys.FILE, faults);
        Optional<Fields> fields = readFields(document, faults);
        if (fields.isPresent() && faults.errorCount() == 0) {
            ForeignFileDetector.requireMicroservices(fields.get(), faults);
        }
        // After an indentation error, skip the checks, which would report the misplaced entries as missing.
        return hasMisplacedEntries ? Optional.empty() : fields.map(parsed -> validate(parsed, faults));
    }

    /** Parses the values of a document and validates each by itself, without the checks that span several values. */
    public static Optional<Fields> readFields(YamlDocument document, Faults faults) {
        return new ShapeReader(document, faults)
                .read(document.root(), ServicesKeys.FILE, "the file")
                .map(Fields.class::cast);
    }

    private static ServicesFile validate(Fields fields, Faults faults) {
        ServicesDraft draft = new ServicesDraft(ModelBuilder.build(fields), fields);
        if (draft.file().microservices().isEmpty() && faults.errorCount() == 0) {
            faults.warning(fields.position(), "the file defines no microservices, so nothing will run", "");
        }
        CHECKS.forEach(check -> check.check(draft, faults));
        return draft.file();
    }
}
