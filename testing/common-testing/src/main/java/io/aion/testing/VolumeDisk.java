package io.aion.testing;

import io.aion.testing.Choice.NotOpen;
import java.io.IOException;
import java.util.List;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;

/**
 * A tmpfs volume of the container engine. Its content would vanish with the last container that uses it, so an idle
 * keeper container preserves it while the server is down.
 */
record VolumeDisk(GenericContainer<?> keeper, String volume) implements SmallDisk {

    private static final String MOUNT_POINT = "/small";

    static VolumeDisk open(List<String> images, int megabytes) throws NotOpen {
        GenericContainer<?> keeper = Engine.container(images);
        String volume = Engine.newVolume(megabytes);
        Engine.use(keeper, volume, MOUNT_POINT);
        keeper.withCreateContainerCmdModifier(
                command -> command.withEntrypoint("sleep").withCmd("infinity"));
        try {
            Engine.start(keeper);
        } catch (NotOpen e) {
            Engine.removeVolume(volume);
            throw e;
        }
        return new VolumeDisk(keeper, volume);
    }

    @Override
    public long free() {
        return Long.parseLong(run("echo $(($(stat -f -c '%a * %S' " + MOUNT_POINT + ")))"));
    }

    @Override
    public void fill(long leave) {
        try {
            run("head -c " + Math.max(0, free() - leave) + " /dev/zero > " + MOUNT_POINT + "/filler");
        } catch (IllegalStateException e) {
            if (free() > leave) {
                throw e;
            }
        }
    }

    @Override
    public void makeRoom() {
        run("rm -f " + MOUNT_POINT + "/filler");
    }

    @Override
    public void close() {
        keeper.stop();
        Engine.removeVolume(volume);
    }

    private String run(String script) {
        try {
            ExecResult result = keeper.execInContainer("/bin/sh", "-c", script);
            if (result.getExitCode() != 0) {
                throw new IllegalStateException(
                        script + ": " + result.getStderr().strip());
            }
            return result.getStdout().strip();
        } catch (IOException e) {
            throw new IllegalStateException("in the container: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted in the container", e);
        }
    }
}
