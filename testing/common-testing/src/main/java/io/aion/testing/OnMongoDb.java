package io.aion.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks tests that {@code make test-mongodb} runs again on a real MongoDB. {@link TestMongo} starts the program that
 * {@code AION_TEST_MONGOD} names.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("mongodb")
public @interface OnMongoDb {}
