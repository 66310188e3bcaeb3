package io.aion.broker.kubernetes.objects;

import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

/** Has the kubelet restart a ready-made that hangs, by the same counter and limits as {@code HangWatch} has for a process. */
final class HeartbeatProbe {

    /**
     * Fails from the fifth look at the same count on. A process that computes or waits for the disk gets five times as long, and one
     * without a counter is still starting. It is no file of the image, because a node may have the image of an earlier AION.
     */
    private static final String SCRIPT = """
            file=`find /proc/[0-9]*/fd -lname '/memfd:aion-heartbeat*' -print -quit 2>/dev/null`
            [ -n "$file" ] || exit 0
            beat=$file:`cat $file`
            read -r last still 2>/dev/null </dev/shm/aion-heartbeat
            if [ "$beat" != "$last" ]; then still=0
            elif grep -qs '^State:.[RD]' ${file%/fd/*}/task/*/status; then still=`expr $still + 1`
            else still=`expr $still + 5`; fi
            echo $beat $still >/dev/shm/aion-heartbeat
            [ $still -lt 25 ] || { echo it hangs; exit 1; }
            """;

    private static final int PERIOD_SECONDS = 20;

    /** On a crowded node the script itself may be slow, which is no hang. */
    private static final int TIMEOUT_SECONDS = 60;

    private HeartbeatProbe() {}

    static Probe probe() {
        return new ProbeBuilder()
                .withNewExec()
                .withCommand("sh", "-c", SCRIPT)
                .endExec()
                .withPeriodSeconds(PERIOD_SECONDS)
                .withTimeoutSeconds(TIMEOUT_SECONDS)
                .withFailureThreshold(2)
                .build();
    }
}
