package io.aion.spring.client;

import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySourcesPropertyResolver;
import org.springframework.core.env.StandardEnvironment;

/** Hides a developer's connection settings from tests, so that a test does not connect to a live pipeline. */
final class TestIsolation {

    private static final Pattern TEST_FRAMEWORK =
            Pattern.compile("org\\.(junit|testng|springframework\\.(boot\\.)?test)\\..*");

    private TestIsolation() {}

    /** Returns whether a test framework is on the call stack. Spring Boot's DevTools detect tests in the same way. */
    static boolean isRunningInTest() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.map(StackWalker.StackFrame::getClassName).anyMatch(TEST_FRAMEWORK.asMatchPredicate()));
    }

    /**
     * Returns the properties that a test may see. Excludes environment variables. Also excludes configuration files
     * outside the class path, unless the test itself sets {@code spring.config.import}.
     */
    static PropertyResolver propertiesForTest(ConfigurableEnvironment environment) {
        // Spring gives these names to the property sources that a test declares.
        boolean testImportsConfig = environment.getPropertySources().stream()
                .anyMatch(source -> source.getName().matches("test|Inlined Test Properties")
                        && source.containsProperty("spring.config.import"));
        MutablePropertySources visibleSources = new MutablePropertySources();
        for (PropertySource<?> source : environment.getPropertySources()) {
            // Spring Boot's attached source is a view of all other sources, so it would expose the hidden ones.
            if (!(source.getName().endsWith(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)
                    || ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)
                    || (!testImportsConfig && source.getName().startsWith("Config resource 'file ")))) {
                visibleSources.addLast(source);
            }
        }
        return new PropertySourcesPropertyResolver(visibleSources);
    }
}
