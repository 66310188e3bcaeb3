package io.aion.sweeper.api;

import io.aion.spring.AionHome;
import io.aion.spring.ProblemException;
import io.aion.spring.ResponseType;
import io.aion.sweeper.files.HomePath;
import io.aion.sweeper.rules.NamePattern;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.sweep.SweepResult;
import io.aion.sweeper.sweep.Sweeper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Implements the HTTP API of the data-sweeper of aion-core, the original AION. */
@RestController
public record OriginalController(AionHome home, Sweeper sweeper) {

    /** The path of the only endpoint. */
    public static final String PATH = "/sweeper";

    private static final String EXTENSIONS_KEY = "exclude_file_extensions";

    /** Deletes the files in a folder, and responds when the deletion is complete. */
    @PostMapping(PATH)
    @ResponseType(SweepResult.class)
    void sweep(@RequestBody JsonNode body, HttpServletResponse response) throws IOException {
        JsonNode recursive = body.path("is_recursive");
        if (!recursive.isMissingNode() && !recursive.isNull() && !recursive.isBoolean()) {
            throw ProblemException.badRequest("'is_recursive' must be true or false");
        }
        NamePattern excluded =
                NamePattern.ofNames(parseStrings(body, "exclude_files"), parseStrings(body, EXTENSIONS_KEY));
        KeepAliveResponse.write(sweeper.emptyFolder(parseFolder(body), recursive.asBoolean(false), excluded), response);
    }

    private String parseFolder(JsonNode body) throws IOException {
        String path = body.path("dir_path").asString("");
        try {
            String folder = HomePath.normalize(home.root(), path);
            if (folder.equals(RuleScope.DATA) || folder.startsWith(RuleScope.DATA + "/")) {
                return folder;
            }
        } catch (InvalidPathException e) {
            // An invalid path is rejected below, like a path outside Data.
        }
        throw ProblemException.badRequest(
                "'dir_path' must be " + home.root().resolve(RuleScope.DATA) + " or a folder in it, not '" + path + "'");
    }

    private static List<String> parseStrings(JsonNode body, String key) {
        List<String> values = new ArrayList<>();
        JsonNode list = body.path(key);
        for (JsonNode text : list) {
            values.add(text.isString() ? text.stringValue() : "");
        }
        // Validate strictly: a misread exclusion would delete files that the caller wants to keep.
        if ((!list.isMissingNode() && !list.isNull() && !list.isArray()) || values.contains("")) {
            throw ProblemException.badRequest("'" + key + "' must be a list of strings, such as [\"a.jpg\"]");
        }
        if (values.stream().anyMatch(text -> text.matches("(?s).*[*?].*"))) {
            throw ProblemException.badRequest("'" + key + "' does not support the wildcards '*' and '?'. Use complete "
                    + (key.equals(EXTENSIONS_KEY) ? "extensions, such as jpg" : "names, such as a.jpg"));
        }
        return values;
    }
}
