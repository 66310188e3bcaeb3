package io.aion.lists;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Microservice;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that cached machine names follow each change of the machine list and of the connector's settings. */
class LimitsReaderTest {

    private final Map<String, LimitsReader.ParsedMachines> cache = new HashMap<>();

    @TempDir
    Path folder;

    @Test
    void parsesAnUnchangedListOnlyOnce() throws IOException {
        Files.writeString(folder.resolve("plcs.csv"), "name,host\npress,a\n");
        assertThat(readNames("")).containsExactly("press").isSameAs(readNames(""));
    }

    @Test
    void noticesAnEditThatKeepsSizeAndTime() throws IOException {
        Path list = Files.writeString(folder.resolve("plcs.csv"), "name,host\npress,a\n");
        FileTime modified = Files.getLastModifiedTime(list);
        assertThat(readNames("")).containsExactly("press");
        Files.setLastModifiedTime(Files.writeString(list, "name,host\nlathe,a\n"), modified);
        assertThat(readNames("")).containsExactly("lathe");
    }

    @Test
    void noticesADeletedList() throws IOException {
        Path list = Files.writeString(folder.resolve("plcs.csv"), "name,host\npress,a\n");
        assertThat(readNames("")).containsExactly("press");
        Files.delete(list);
        assertThat(readNames("")).isEmpty();
    }

    @Test
    void noticesAnotherColumnForTheName() throws IOException {
        Files.writeString(folder.resolve("plcs.csv"), "Line,Cell,host\npress,north,a\n");
        assertThat(readNames(", columns: {machine: Line}")).containsExactly("press");
        assertThat(readNames(", columns: {machine: Cell}")).containsExactly("north");
    }

    private List<String> readNames(String moreSettings) {
        String yaml = "microservices: {plcs: {readyMade: {modbus: {machines: plcs.csv, read: tags.csv%s}}}}"
                .formatted(moreSettings);
        Microservice connector = ServicesParser.parse(yaml.getBytes(UTF_8), "services.yml")
                .file()
                .flatMap(file -> file.microservice("plcs"))
                .orElseThrow();
        return LimitsReader.readMachineNames(folder, connector, cache);
    }
}
