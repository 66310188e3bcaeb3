package io.aion.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Generated;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.objenesis.ObjenesisStd;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates the OpenAPI document from the controllers of all services, and compares it with the committed one.
 * {@code -Daion.update=true} rewrites the committed files.
 */
class OpenApiTest {

    private static final String HEAD = """
            {"info": {"title": "AION", "version": "1", "license": {"name": "Apache-2.0"},
              "description": "The calls of all services. docs/reference/ports.md says which need the token. An error is application/problem+json (RFC 9457). Later versions only add."},
             "servers": [{"url": "http://127.0.0.1:11080"}],
             "security": [{"token": []}, {}]}""";

    private static ObjectNode document;

    @EnableAutoConfiguration
    static class Springdoc {}

    @BeforeAll
    static void describe() throws IOException {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Springdoc.class)
                        .initializers(OpenApiTest::register)
                        .run(
                                "--spring.config.name=none",
                                "--spring.main.lazy-initialization=true",
                                "--server.address=127.0.0.1",
                                "--server.port=0",
                                "--spring.grpc.server.enabled=false",
                                "--springdoc.writer-with-order-by-keys=true",
                                "--springdoc.default-produces-media-type=application/json");
                InputStream in = URI.create("http://127.0.0.1:"
                                + context.getEnvironment().getProperty("local.server.port") + "/v3/api-docs")
                        .toURL()
                        .openStream()) {
            document = (ObjectNode) JsonMapper.shared().readTree(in);
            assertThat(context.getBean(RecordSchemas.class).clashes())
                    .as("records with the same name, of which one must be renamed")
                    .isEmpty();
        }
        document.setAll((ObjectNode) JsonMapper.shared().readTree(HEAD));
        document.withObject("/components/securitySchemes/token")
                .put("type", "http")
                .put("scheme", "bearer");
        document.withObject("/paths").remove("/api/**"); // the gateway, which forwards the other calls
        // OpenAPI has no wildcard, so "**" becomes the path parameter "call".
        JsonNode onWorker = document.withObject("/paths").remove("/api/workers/{name}/api/**");
        onWorker.forEach(call -> call.withArray("parameters")
                .addObject()
                .put("name", "call")
                .put("in", "path")
                .put("required", true)
                .putObject("schema")
                .put("type", "string"));
        document.withObject("/paths").set("/api/workers/{name}/api/{call}", onWorker);
        // A schema that only requests use has no required fields, because a caller may leave them out.
        List<JsonNode> refsOutsideRequests =
                new ArrayList<>(document.path("components").findValues("$ref"));
        document.findValues("responses").forEach(responses -> refsOutsideRequests.addAll(responses.findValues("$ref")));
        document.findValues("requestBody").stream()
                .flatMap(body -> body.findValues("$ref").stream())
                .filter(ref -> !refsOutsideRequests.contains(ref))
                .forEach(ref -> document.withObject(ref.asString().substring(1)).remove("required"));
    }

    /** Registers the controllers without running their constructors. They are never called, so they need no servers. */
    private static void register(ConfigurableApplicationContext context) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(RestController.class));
        for (var found : scanner.findCandidateComponents("io.aion")) {
            Class<?> type = ClassUtils.resolveClassName(found.getBeanClassName(), null);
            context.getBeanFactory().registerSingleton(type.getName(), new ObjenesisStd().newInstance(type));
        }
        SourceComments comments = new SourceComments();
        context.getBeanFactory().registerSingleton("operations", new Operations(comments));
        context.getBeanFactory().registerSingleton("recordSchemas", new RecordSchemas(comments));
    }

    /** {@code Generated.whole} fails if the committed file differs from the given text. */
    @Test
    void openApiDocumentMatchesTheControllers() throws IOException {
        // Removes empty descriptions.
        String text = formatByLine(document, "")
                .replaceAll("\"description\":\"\",|,?\"description\":\"\"|\n *\"description\": \"\",", "");
        // springdoc describes a byte array body as base64.
        text = text.replace("\"schema\":{\"type\":\"string\",\"format\":\"byte\"}", "\"schema\":{}");
        Generated.whole(Path.of("../../docs/reference/openapi.json"), text + "\n");
    }

    @Test
    void frontendTypesMatchTheOpenApiDocument() throws IOException {
        Generated.whole(
                Path.of("../../avis-frontend/src/api/schemas.ts"), TypeScript.of(document.at("/components/schemas")));
    }

    @Test
    void everyCallHasADescription() {
        assertThat(document.findParents("operationId"))
                .isNotEmpty()
                .filteredOn(call -> call.path("description").asString().isEmpty())
                .extracting(call -> call.path("operationId").asString())
                .as("methods of controllers without Javadoc")
                .isEmpty();
    }

    /** If springdoc cannot describe a type, it only logs the failure. */
    @Test
    void everyBodyHasASchema() {
        assertThat(document.findParents("operationId"))
                .filteredOn(call -> call.findValues("content").stream()
                        .flatMap(JsonNode::valueStream)
                        .anyMatch(body -> !body.has("schema")))
                .isEmpty();
    }

    /** Formats the document with one line for each field or response, so that diffs are readable. */
    private static String formatByLine(JsonNode node, String indent) {
        // Each level indents by one space. Anything below the fifth level stays on one line.
        if (!node.isObject() || indent.length() == 5) {
            return node.toString();
        }
        return node.propertyStream()
                .map(field -> indent + " \"" + field.getKey() + "\": " + formatByLine(field.getValue(), indent + " "))
                .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
    }
}
