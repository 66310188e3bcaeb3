package io.aion.broker.kubernetes.objects;

import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

/**
 * Builds the liveness probe that restarts a hung built-in connector. It uses the same heartbeat counter, and similar
 * limits, as the hang detection for local processes.
 */
final class HeartbeatProbe {

    /**
     * The probe's script. It fails once the heartbeat counter has been unchanged for 5 probes, or for 25 probes if the
     * process is computing or waiting for the disk. A process without a counter is still starting, and passes.
     *
     * <p>The script's variable {@code still} implements both limits. Each probe without a heartbeat adds 5 to it, or
     * only 1 if the process is busy. The script fails when {@code still} reaches 25.
     *
     * <p>The script is inline, because a node may have the image of an earlier AION version.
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

    /** A generous timeout, because the script itself may be slow on a busy node. */
    private static final int TIMEOUT_SECONDS = 60;

    private HeartbeatProbe() {}

    static Probe build() {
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
