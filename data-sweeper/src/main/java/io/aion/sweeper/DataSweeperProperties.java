package io.aion.sweeper;

import java.net.URI;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * Settings of the data-sweeper, {@code aion.data-sweeper.*}. The deletion rules are in {@code data-sweeper.yml}.
 *
 * @param full disk usage, in percent of bytes or inodes, above which the sweeper frees space. The default is 80,
 *     because Kubernetes starts to delete images at 85
 * @param enough disk usage, in percent, at which the sweeper stops freeing space. The default of 70 leaves some time
 *     until the next sweep, without deleting more than necessary
 * @param every interval between checks of the disks and of data-sweeper.yml. The default of 10 s is enough, because
 *     deletion rules count in minutes. The sweeper checks the free disk space ten times as often, because a small disk
 *     can fill within a minute
 * @param pause minimum pause between two sweeps of a full disk. The pause ends early if the disk fills further. The
 *     default is 30 s, because some file systems need that long to release the space
 * @param grace age below which no file is deleted. The default of 1 min is longer than it takes to write a file and
 *     send its kanban
 * @param payloadKeep age below which no payload file is deleted, because a queued kanban may refer to it. The default
 *     of 7 days is a payload's maximum lifetime ({@code AION_PAYLOAD_KEEP})
 * @param sweeper settings of the port for clients of the original data-sweeper
 * @param erase settings for erasing personal data
 */
@ConfigurationProperties("aion.data-sweeper")
public record DataSweeperProperties(
        @DefaultValue("80") double full,
        @DefaultValue("70") double enough,
        @DefaultValue("10s") Duration every,
        @DefaultValue("30s") Duration pause,
        @DefaultValue("1m") Duration grace,
        @DefaultValue("7d") Duration payloadKeep,
        @DefaultValue OriginalPortSettings sweeper,
        @DefaultValue Erase erase) {

    public DataSweeperProperties {
        Assert.isTrue(
                enough >= 0 && enough < full && full <= 100,
                "aion.data-sweeper.enough must be below aion.data-sweeper.full, and both must be from 0 to 100 (disk usage in percent); the values are "
                        + enough + " and " + full);
        Assert.isTrue(every.toMillis() >= 100, "aion.data-sweeper.every must be 100ms or more");
        Assert.isTrue(
                !pause.isNegative() && !grace.isNegative() && !payloadKeep.isNegative(),
                "aion.data-sweeper.pause, .grace and .payload-keep must not be negative");
    }

    /**
     * Settings for erasing personal data.
     *
     * @param every interval between searches for personal data that is older than services.yml allows. The default is 5
     *     min, because retention periods are usually hours, and each search reads all listed folders
     * @param serviceBroker address of service-broker, if the data-sweeper runs standalone
     * @param statusKanban address of status-kanban, if the data-sweeper runs standalone
     * @param kanbanReplicator address of kanban-replicator, if the data-sweeper runs standalone
     * @param avisBackend address of avis-backend, if the data-sweeper runs standalone
     */
    public record Erase(
            @DefaultValue("5m") Duration every,
            @DefaultValue("http://127.0.0.1:11080") URI serviceBroker,
            @DefaultValue("http://127.0.0.1:11081") URI statusKanban,
            @DefaultValue("http://127.0.0.1:11082") URI kanbanReplicator,
            @DefaultValue("http://127.0.0.1:11085") URI avisBackend) {

        public Erase {
            Assert.isTrue(every.toMillis() >= 100, "aion.data-sweeper.erase.every must be 100ms or more");
        }
    }

    /**
     * The port on which programs written for aion-core, the original AION, call {@code POST /sweeper}.
     *
     * @param enabled whether to open the port on which clients of the original data-sweeper call {@code POST /sweeper}.
     *     Off by default, because many other programs use 8080. The port is open on Kubernetes, where each pod has its
     *     own ports
     * @param address address to listen on for clients of the original data-sweeper
     * @param port port for clients of the original data-sweeper. The default is 8080, as in the original
     */
    public record OriginalPortSettings(
            @DefaultValue("false") boolean enabled,
            @DefaultValue("127.0.0.1") String address,
            @DefaultValue("8080") int port) {}
}
