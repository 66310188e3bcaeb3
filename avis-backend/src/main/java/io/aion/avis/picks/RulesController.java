package io.aion.avis.picks;

import io.aion.avis.picks.rules.PickRulesFile;
import io.aion.programs.ContentHash;
import io.aion.spring.ProblemException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP endpoints for {@code avis-rules.yml}, the user's rules for picking important log lines. */
@RestController
@RequestMapping("/api/picks/rules")
public record RulesController(PickRules rules, RuleTrial trial) {

    private static final Logger LOG = LoggerFactory.getLogger(RulesController.class);

    /** Returns the current rules file, with its errors and warnings. The response has an ETag for {@code If-Match}. */
    @GetMapping
    ResponseEntity<PickRules.Content> content() {
        try {
            PickRules.Content content = rules.content();
            return ResponseEntity.ok().eTag(ContentHash.of(content.text())).body(content);
        } catch (IOException e) {
            LOG.warn("{} can't be read: {}", PickRulesFile.FILE_NAME, e.toString());
            throw ProblemException.unavailable(
                    PickRulesFile.FILE_NAME + " can't be read; give AION's user read permission");
        }
    }

    /** Replaces the rules file. An invalid file changes nothing. With {@code If-Match}, the request fails with status 412 if the file has changed since it was read. */
    @PutMapping
    ResponseEntity<PickRules.Content> replace(
            @RequestBody(required = false) byte @Nullable [] content,
            @RequestHeader(name = "If-Match", defaultValue = "*") String ifMatch) {
        try {
            PickRules.ReplaceResult result = rules.replace(content == null ? new byte[0] : content, ifMatch);
            return ResponseEntity.status(result.replaced() ? HttpStatus.OK : HttpStatus.UNPROCESSABLE_CONTENT)
                    .body(result.content());
        } catch (IOException e) {
            LOG.warn("{} can't be written: {}", PickRulesFile.FILE_NAME, e.toString());
            throw ProblemException.unavailable(
                    PickRulesFile.FILE_NAME + " can't be written: "
                            + (rules.isReadOnly()
                                    ? "its folder is mounted read-only, which is usual on Kubernetes. Edit the file directly on the node."
                                    : "check that the disk is not full, and that the Linux user that runs AION has write permission"));
        }
    }

    /** Returns the picks that the given rules would have produced in the last 24 hours. */
    @PostMapping("/try")
    RuleTrial.Result tryOut(@RequestBody(required = false) byte @Nullable [] content) throws InterruptedException {
        return trial.run(content == null ? new byte[0] : content);
    }
}
