package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of a Prometheus scrape. */
record Scrape(String text) {

    /** Returns the value of a meter, given its name and labels exactly as the scrape has them. */
    double value(String meter) {
        Matcher line = Pattern.compile("^" + Pattern.quote(meter) + " (\\S+)$", Pattern.MULTILINE)
                .matcher(text);
        assertThat(line.find()).as(meter).isTrue();
        return Double.parseDouble(line.group(1));
    }
}
