package io.aion.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version of the AION that runs. */
public final class AionVersion {

    private AionVersion() {}

    /** As Maven writes it into each jar; {@code not packaged} if AION runs from classes. */
    public static String current() {
        Properties build = new Properties();
        try (InputStream in =
                AionVersion.class.getResourceAsStream("/META-INF/maven/io.aion/common-spring/pom.properties")) {
            if (in != null) {
                build.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return build.getProperty("version", "not packaged");
    }
}
