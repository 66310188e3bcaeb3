package io.aion.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Tells the OpenAPI document the answer of a controller's method that writes it by itself. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Answers {

    /** The type of the body; of a stream, that of one event. */
    Class<?> value() default String.class;

    /** Its media type. */
    String as() default "application/json";
}
