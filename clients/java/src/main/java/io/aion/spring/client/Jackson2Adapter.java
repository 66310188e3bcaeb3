package io.aion.spring.client;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Adapts the application's Jackson 2 mapper, which Spring Boot 3 uses. */
record Jackson2Adapter(ObjectMapper mapper) implements MetadataMapper.JacksonAdapter {

    Jackson2Adapter(BeanFactory beans) {
        this(beans.getBean(ObjectMapper.class));
    }

    @Override
    public Object read(byte[] json, Type type) {
        try {
            return mapper.readerFor(mapper.constructType(type))
                    .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .readValue(json);
        } catch (JsonMappingException e) {
            throw new MetadataMapper.MismatchException(
                    e.getPath().stream()
                            .map(step -> step.getIndex() < 0
                                    ? (Object) String.valueOf(step.getFieldName())
                                    : (Object) step.getIndex())
                            .toList(),
                    e instanceof MismatchedInputException mismatch ? mismatch.getTargetType() : null,
                    e.getOriginalMessage());
        } catch (IOException e) {
            throw new MetadataMapper.MismatchException(List.of(), null, e.getMessage());
        }
    }

    @Override
    public @Nullable Object write(Object value) {
        return mapper.convertValue(value, Object.class);
    }
}
