package io.aion.broker.kubernetes.objects;

import io.aion.services.Microservice;
import io.aion.topology.Names;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Derives and validates the names of a microservice instance's Kubernetes objects. For example, instance 1 of
 * {@code camera} has the Deployment {@code camera-001} and the Service {@code camera-001-srv}. The Job for its seventh
 * run is {@code camera-001-7}.
 */
public final class ObjectNames {

    /** The highest run number. Numbering then restarts at 1, long after those Jobs were deleted. */
    public static final int MAX_RUN_NUMBER = 99_999;

    /** The name of the Secret that all microservices share. */
    public static final String SECRET = "aion-microservices";

    private static final String SERVICE_SUFFIX = "-srv";
    /** The DNS-1123 length limit for host names, which also applies to labels, containers and Jobs. */
    private static final int MAX_NAME_LENGTH = 63;

    /** The length of an instance suffix such as {@code -001}. */
    private static final int INSTANCE_SUFFIX_LENGTH = 4;

    private static final int RUN_SUFFIX_LENGTH =
            1 + Integer.toString(MAX_RUN_NUMBER).length();
    private static final Pattern DNS_1123 = Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?");

    private ObjectNames() {}

    /** Returns the name of an instance's Deployment, container and host. */
    public static String instance(String service, int number) {
        return Names.instanceName(service, number);
    }

    /** Returns the name of the Job for one run. */
    public static String job(String service, int number, int runNumber) {
        return instance(service, number) + "-" + runNumber;
    }

    /** Returns the name of an instance's Service. */
    public static String service(String service, int number) {
        return instance(service, number) + SERVICE_SUFFIX;
    }

    /** Returns the run number at the end of a Job's name, or 0 if the Job does not belong to the instance. */
    public static int runNumber(String jobName, String service, int number) {
        String prefix = instance(service, number) + "-";
        try {
            return jobName.startsWith(prefix) ? Integer.parseInt(jobName.substring(prefix.length())) : 0;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Returns why the name of a microservice is invalid on Kubernetes, or empty if it is valid. */
    static Optional<String> findError(Microservice service) {
        String name = service.name();
        if (!DNS_1123.matcher(name).matches()) {
            return Optional.of("the name '" + name
                    + "' can't be a host name on Kubernetes; use only lower-case letters, digits and '-'");
        }
        // Jobs are used for microservices that are not kept running, and for the additional copies of `multiple`.
        if (!service.always() || service.multiple()) {
            int maxLength = MAX_NAME_LENGTH - INSTANCE_SUFFIX_LENGTH - RUN_SUFFIX_LENGTH;
            if (name.length() > maxLength) {
                return Optional.of(tooLongMessage(
                        name,
                        maxLength,
                        "AION adds a suffix to name its Jobs, as in " + name + "-001-" + MAX_RUN_NUMBER));
            }
        }
        if (!service.ports().isEmpty()) {
            int maxLength = MAX_NAME_LENGTH - INSTANCE_SUFFIX_LENGTH - SERVICE_SUFFIX.length();
            if (name.length() > maxLength) {
                return Optional.of(tooLongMessage(
                        name,
                        maxLength,
                        "AION adds a suffix to name the Service for its ports, as in " + name + "-001"
                                + SERVICE_SUFFIX));
            }
            if (Character.isDigit(name.charAt(0))) {
                return Optional.of(
                        "the name '" + name + "' begins with a digit, but the name of its Service (" + name + "-001"
                                + SERVICE_SUFFIX + ") must begin with a letter; use another name, or remove its ports");
            }
        }
        return Optional.empty();
    }

    private static String tooLongMessage(String name, int maxLength, String reason) {
        return "the name '" + name + "' has " + name.length() + " characters, but Kubernetes allows " + maxLength
                + " here, because " + reason + ". Use a shorter name";
    }
}
