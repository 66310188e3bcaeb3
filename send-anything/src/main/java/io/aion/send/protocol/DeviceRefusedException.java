package io.aion.send.protocol;

import java.io.IOException;

/**
 * Thrown if sending to a device is forbidden, or the device refuses. After this exception, the sender does not fall
 * back to the protocol of aion-core, the original AION.
 */
public final class DeviceRefusedException extends IOException {

    /** Creates an exception with a message for the operator. */
    public DeviceRefusedException(String reason) {
        super(reason);
    }
}
