package io.aion.spring.client;

import org.springframework.boot.json.JsonWriter.Members;
import org.springframework.boot.logging.structured.StructuredLoggingJsonMembersCustomizer;

/** Adds the service name and instance number to each JSON log line. Registered in {@code log-lines.properties}. */
final class LogMembers implements StructuredLoggingJsonMembersCustomizer<Object> {

    @Override
    public void customize(Members<Object> members) {
        String service = System.getenv("SERVICE_NAME");
        String instanceNumber = System.getenv("MS_NUMBER");
        if (service != null) {
            members.add("service", service);
        }
        if (instanceNumber != null && instanceNumber.matches("\\d{1,9}")) {
            members.add("number", Integer.valueOf(instanceNumber));
        }
    }
}
