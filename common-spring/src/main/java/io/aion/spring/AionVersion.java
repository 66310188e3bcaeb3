package io.aion.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Provides the version of the running AION. */
public final class AionVersion {

    private AionVersion() {}

    /** Returns the version from the jar's Maven metadata, or {@code not packaged} when running from class files. */
    public static String current() {
        Properties pomProperties = new Properties();
        try (InputStream in =
                AionVersion.class.getResourceAsStream("/META-INF/maven/io.aion/common-spring/pom.properties")) {
            if (in != null) {
                pomProperties.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return pomProperties.getProperty("version", "not packaged");
    }
}
