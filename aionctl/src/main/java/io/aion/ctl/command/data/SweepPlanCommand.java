package io.aion.ctl.command.data;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Sizes;
import io.aion.ctl.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Shows which files the data-sweeper would delete now. */
@Command(
        name = "plan",
        description =
                "Shows which files a cleanup run would delete now, how much disk space that frees, and which files stay and why.")
public final class SweepPlanCommand extends ShowCommand {

    @Override
    protected Json fetch(AionApi api) {
        return api.get("/api/sweeps/plan");
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        List<String> lines = new ArrayList<>();
        for (Json disk : response.items("disks")) {
            lines.add("disk of "
                    + String.join(", ", disk.texts("folders")) + ": "
                    + disk.text("usedPercent") + " % used, "
                    + disk.text("usedInodesPercent")
                    + " % of its inodes, " + Sizes.format(disk.number("freeBytes")) + " free");
        }
        // In a header, ">" right-aligns the column.
        // "goes" is true if a sweep would delete the files of the group.
        Table table = new Table(response.items("files"))
                .column("", fileGroup -> fileGroup.isTrue("goes") ? "go" : "stay")
                .column("FILES>", "files")
                .column("SIZE>", fileGroup -> Sizes.format(fileGroup.number("bytes")))
                .column("RULE", "rule")
                .column("WHY", "reason")
                .column("SUCH AS", "example");
        lines.addAll(table.linesOr("there are no files", width));
        return lines;
    }

    @Override
    public String note(Json response) {
        // "faults" has the errors and warnings of data-sweeper.yml. "troubles" names the folders that can't be swept.
        return Stream.of(response.texts("faults"), response.texts("troubles"), List.of(response.text("note")))
                .flatMap(List::stream)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("\n"));
    }
}
