package io.aion.contract;

import com.fasterxml.jackson.databind.JavaType;
import io.aion.contract.SourceComments.Comment;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Describes AION's records as they are serialized: every component is present, and is null only where JSpecify allows
 * it.
 */
final class RecordSchemas implements ModelConverter {

    private static final ResourceBundle SCHEMA_NAMES = ResourceBundle.getBundle("schema-names");

    private final SourceComments comments;
    private final Map<String, Set<Class<?>>> named = new HashMap<>();

    RecordSchemas(SourceComments comments) {
        this.comments = comments;
    }

    /**
     * Returns the records that share a schema name. They are collected because springdoc would swallow an exception.
     */
    List<Set<Class<?>>> clashes() {
        return named.values().stream().filter(types -> types.size() > 1).toList();
    }

    @Override
    public Schema<?> resolve(AnnotatedType asked, ModelConverterContext context, Iterator<ModelConverter> chain) {
        JavaType type = Json.mapper().constructType(asked.getType());
        return type.isRecordType() || type.isTypeOrSubTypeOf(JsonNode.class)
                ? schema(type, context)
                : chain.next().resolve(asked, context, chain);
    }

    private Schema<?> schema(JavaType type, ModelConverterContext context) {
        if (type.isRecordType()) {
            return reference(type.getRawClass(), context);
        } else if (type.isCollectionLikeType()) {
            return of("array").items(schema(type.getContentType(), context));
        } else if (type.isMapLikeType()) {
            return of("object").additionalProperties(schema(type.getContentType(), context));
        } else if (type.hasRawClass(Optional.class)) {
            return orNull(schema(type.containedType(0), context));
        } else if (type.hasRawClass(Duration.class)) {
            return of("string").format("duration");
        } else if (type.isJavaLangObject() || type.isTypeOrSubTypeOf(JsonNode.class)) {
            return new JsonSchema();
        }
        // Copy the schema, because the context shares one for each type, but each field needs its own description.
        return Json31.mapper().convertValue(context.resolve(new AnnotatedType(type)), JsonSchema.class);
    }

    private Schema<?> reference(Class<?> record, ModelConverterContext context) {
        String javaName = record.getName().replaceAll(".*\\.", "");
        String name = SCHEMA_NAMES.containsKey(javaName)
                ? SCHEMA_NAMES.getString(javaName)
                : javaName.replaceAll("\\$|Controller", "");
        named.computeIfAbsent(name, _ -> new HashSet<>()).add(record);
        if (!context.getDefinedModels().containsKey(name)) {
            Comment comment = comments.of(record);
            Schema<?> schema = of("object").description(comment.description());
            context.defineModel(name, schema);
            for (RecordComponent component : record.getRecordComponents()) {
                Schema<?> value = schema(Json.mapper().constructType(component.getGenericType()), context);
                Schema<?> field =
                        component.getAnnotatedType().isAnnotationPresent(Nullable.class) ? orNull(value) : value;
                schema.addProperty(component.getName(), field.description(comment.of(component.getName())));
                schema.addRequiredItem(component.getName());
            }
        }
        return new JsonSchema().$ref(name);
    }

    private static Schema<?> orNull(Schema<?> value) {
        return new JsonSchema().anyOf(List.of(value, of("null")));
    }

    private static Schema<?> of(String type) {
        return new JsonSchema().types(Set.of(type));
    }
}
