package io.aion.spring;

import io.aion.services.Spelling;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Fails startup if a file or the command line sets an unknown {@code aion.*} property, so that a misspelled setting
 * cannot silently keep its default. Environment variables are checked only with a service's prefix, such as
 * {@code AION_STATUS_KANBAN_}, because Kubernetes and AION set other {@code AION_} variables.
 */
final class KnownProperties implements BeanFactoryPostProcessor, EnvironmentAware, PriorityOrdered {

    private static final String METADATA_RESOURCE = "META-INF/spring-configuration-metadata.json";
    private static final String PREFIX = "aion.";

    private ConfigurableEnvironment environment = new StandardEnvironment();

    @Override
    public void setEnvironment(Environment environment) {
        this.environment = (ConfigurableEnvironment) environment;
    }

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
        Set<String> knownNames = loadKnownNames();
        List<String> errors = new ArrayList<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable && isChecked(source.getName())) {
                for (String name : enumerable.getPropertyNames()) {
                    String canonicalName = canonicalize(name);
                    if (canonicalName.startsWith(PREFIX) && !knownNames.contains(canonicalName)) {
                        errors.add(name + " (" + source.getName() + "): did you mean "
                                + suggestion(canonicalName, knownNames) + "?");
                    }
                }
            }
        }
        errors.addAll(variableErrors(environment.getSystemEnvironment().keySet(), knownNames));
        if (!errors.isEmpty()) {
            throw new UnknownPropertiesException(errors);
        }
    }

    /**
     * Returns an error for each unknown environment variable with a service's prefix. In a variable's name, dots and
     * dashes become underscores, as in {@code AION_STATUS_KANBAN_FILE_EVERY}.
     */
    static List<String> variableErrors(Set<String> variables, Set<String> knownNames) {
        Set<String> validVariables =
                knownNames.stream().map(KnownProperties::toVariableName).collect(Collectors.toCollection(TreeSet::new));
        List<String> prefixes = servicePrefixes(knownNames)
                .map(service -> toVariableName(service) + "_")
                .toList();
        return variables.stream()
                .filter(name -> prefixes.stream().anyMatch(name::startsWith))
                .filter(name -> !validVariables.contains(withoutIndex(name)))
                .sorted()
                .map(name ->
                        name + " (environment): did you mean " + suggestion(withoutIndex(name), validVariables) + "?")
                .toList();
    }

    /** Removes a trailing list index, such as {@code _0}. */
    private static String withoutIndex(String variable) {
        return variable.replaceAll("(_\\d+)+$", "");
    }

    /**
     * Returns the property prefixes of services, such as {@code aion.status-kanban}. Only a service has a dash in the
     * second segment.
     */
    private static Stream<String> servicePrefixes(Set<String> knownNames) {
        return knownNames.stream()
                .map(property -> property.split("\\."))
                .filter(parts -> parts.length > 2 && parts[1].contains("-"))
                .map(parts -> parts[0] + "." + parts[1])
                .distinct();
    }

    private static String toVariableName(String property) {
        return property.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
    }

    /**
     * Returns whether to check a property source. Skips environment variables, system properties, and Spring Boot's
     * combined view of all sources.
     */
    private static boolean isChecked(String source) {
        return !source.equals(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)
                && !source.equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)
                && !source.equals("configurationProperties");
    }

    /** Normalizes a name, such as {@code aion.api.allowedHosts[0]} to {@code aion.api.allowed-hosts}. */
    private static String canonicalize(String name) {
        int bracketIndex = name.indexOf('[');
        return (bracketIndex < 0 ? name : name.substring(0, bracketIndex))
                .replaceAll("([a-z0-9])([A-Z])", "$1-$2")
                .toLowerCase(Locale.ROOT);
    }

    private static String suggestion(String name, Set<String> knownNames) {
        return Spelling.nearest(name, knownNames).orElse("one of " + knownNames);
    }

    private static Set<String> loadKnownNames() {
        Set<String> names = new TreeSet<>();
        JsonMapper mapper = JsonMapper.shared();
        try {
            for (URL url :
                    Collections.list(KnownProperties.class.getClassLoader().getResources(METADATA_RESOURCE))) {
                try (InputStream in = url.openStream()) {
                    for (JsonNode property : mapper.readTree(in).path("properties")) {
                        String name = property.path("name").asString("");
                        if (name.startsWith(PREFIX)) {
                            names.add(name);
                        }
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the configuration metadata inside the program can't be read", e);
        }
        return names;
    }
}
