package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServicesViewRenamesTest {

    @TempDir
    Path folder;

    private int revisionCount;

    @Test
    void formerNamesSurviveRemovalOfRenamedFromARestartAndARollback() throws IOException {
        ServicesView view = new ServicesView(folder.resolve("services.yml"));
        apply(view, "a: {}");
        apply(view, "b: {renamedFrom: a}");
        assertThat(view.currentWithRenames().formerNames("b")).containsExactly("a");
        apply(view, "c: {renamedFrom: b}");
        apply(view, "c: {}");
        assertThat(view.currentWithRenames().formerNames("c")).containsExactly("b", "a");

        ServicesView restarted = new ServicesView(folder.resolve("services.yml"));
        apply(restarted, "a: {}");
        assertThat(restarted.currentWithRenames().formerNames("a")).containsExactly("c", "b");
    }

    private void apply(ServicesView view, String service) throws IOException {
        String name = "20260101T%09dZ-000000000000.yml".formatted(revisionCount++);
        Path revision = Files.createDirectories(view.revisionsFolder()).resolve(name);
        Files.writeString(revision, "microservices: {" + service + "}");
        view.reload();
    }
}
