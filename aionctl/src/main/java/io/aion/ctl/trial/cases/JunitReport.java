package io.aion.ctl.trial.cases;

import io.aion.ctl.output.Table;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes test results in the JUnit XML format, for CI systems. */
public final class JunitReport {

    /** The result of one test. The test has passed if there are no failures. */
    public record Result(TestCase test, List<String> failures, List<String> warnings, Duration elapsed) {}

    private JunitReport() {}

    /** Returns the XML document for the tests of one file. */
    public static String toXml(String file, List<Result> results) {
        long failedCount =
                results.stream().filter(result -> !result.failures().isEmpty()).count();
        StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        xml.append("<testsuite name=\"" + escape(file) + "\" tests=\"" + results.size() + "\" failures=\"" + failedCount
                + "\" errors=\"0\">\n");
        for (Result result : results) {
            xml.append(String.format(
                    Locale.ROOT,
                    "  <testcase classname=\"%s\" name=\"%s\" time=\"%.3f\">",
                    escape(file),
                    escape(result.test().name()),
                    result.elapsed().toMillis() / 1_000.0));
            if (!result.failures().isEmpty()) {
                xml.append("<failure message=\"" + escape(result.failures().getFirst()) + "\">")
                        .append(result.failures().stream()
                                .map(JunitReport::escape)
                                .collect(Collectors.joining("\n")))
                        .append("</failure>");
            }
            xml.append("</testcase>\n");
        }
        return xml.append("</testsuite>\n").toString();
    }

    private static String escape(String text) {
        return Table.printable(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
