package io.aion.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares the response type for the OpenAPI document, on a controller method that writes its response directly. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ResponseType {

    /** The type of the body, or of one event in a stream. */
    Class<?> value() default String.class;

    /** The media type. */
    String mediaType() default "application/json";
}
