package io.aion.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test class that needs more than a JDK: a real server, or the jars of the build. Failsafe runs it in {@code mvn verify}, and
 * {@code mvn test} leaves it out. {@link OnRabbitMq} includes this mark.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag(OnServers.TAG)
public @interface OnServers {

    /** The build finds these classes by this tag. */
    String TAG = "servers";
}
