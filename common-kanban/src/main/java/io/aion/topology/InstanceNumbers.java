package io.aion.topology;

/** Maps a sender's instance number to an instance of the next service. */
public final class InstanceNumbers {

    private InstanceNumbers() {}

    /**
     * Returns the number of the receiving instance under {@code pattern: n}, the default for a route in services.yml.
     * It is the sender's number if the target has such an instance, and otherwise wraps around. With 2 target
     * instances, the senders 1, 2 and 3 map to 1, 2 and 1.
     *
     * @param senderNumber the sender's number, from 1
     * @param scale the number of target instances, at least 1
     */
    public static int sameOrWrapped(int senderNumber, int scale) {
        return senderNumber <= scale ? senderNumber : (senderNumber - 1) % scale + 1;
    }
}
