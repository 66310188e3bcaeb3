package io.aion.contract;

import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Converts the schemas of {@link RecordSchemas} to TypeScript types. */
final class TypeScript {

    private TypeScript() {}

    static String of(JsonNode schemas) {
        StringBuilder text =
                new StringBuilder("// Generated from docs/reference/openapi.json by OpenApiTest. Do not edit.\n");
        schemas.forEachEntry((name, schema) -> text.append("export interface " + name
                + schema.path("properties")
                        .propertyStream()
                        .map(field -> field.getKey() + (schema.has("required") ? ": " : "?: ") + type(field.getValue()))
                        .collect(Collectors.joining("; ", " { ", " }\n"))));
        return text.toString();
    }

    private static String type(JsonNode schema) {
        if (schema.has("$ref")) {
            return schema.get("$ref").asString().replaceAll(".*/", "");
        } else if (schema.has("anyOf")) {
            return schema.get("anyOf").valueStream().map(TypeScript::type).collect(Collectors.joining(" | "));
        } else if (schema.has("enum")) {
            return schema.get("enum").valueStream().map(JsonNode::toString).collect(Collectors.joining(" | "));
        }
        String type = schema.path("type").asString("unknown");
        return switch (type) {
            case "integer" -> "number";
            case "array" -> type(schema.path("items")).replaceAll(".* \\| .*", "($0)") + "[]";
            case "object" -> "Record<string, " + type(schema.path("additionalProperties")) + ">";
            default -> type;
        };
    }
}
