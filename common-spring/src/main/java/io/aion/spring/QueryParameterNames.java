package io.aion.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares the query parameters for the OpenAPI document, where a controller method takes them as one map. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface QueryParameterNames {

    /** The parameter names, all of which are optional. */
    String[] value();
}
