package io.aion.spring.client;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;

/** Adapts the application's Jackson 3 mapper, which Spring Boot 4 uses. */
record Jackson3Adapter(JsonMapper mapper) implements MetadataMapper.JacksonAdapter {

    Jackson3Adapter(BeanFactory beans) {
        this(beans.getBean(JsonMapper.class));
    }

    @Override
    public Object read(byte[] json, Type type) {
        try {
            return mapper.readerFor(mapper.constructType(type))
                    .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .readValue(json);
        } catch (JacksonException e) {
            throw new MetadataMapper.MismatchException(
                    e.getPath().stream()
                            .map(step -> step.getIndex() < 0
                                    ? (Object) String.valueOf(step.getPropertyName())
                                    : (Object) step.getIndex())
                            .toList(),
                    e instanceof MismatchedInputException mismatch ? mismatch.getTargetType() : null,
                    e.getOriginalMessage());
        }
    }

    @Override
    public @Nullable Object write(Object value) {
        return mapper.convertValue(value, Object.class);
    }
}
