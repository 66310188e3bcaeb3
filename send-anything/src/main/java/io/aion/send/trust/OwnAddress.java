package io.aion.send.trust;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
import java.util.List;

/** Guesses the address at which other devices can reach this one. */
public final class OwnAddress {

    /** Name prefixes of container and virtual machine interfaces, which are unreachable from outside. */
    private static final List<String> VIRTUAL_INTERFACE_PREFIXES =
            List.of("docker", "br-", "veth", "virbr", "cni", "flannel", "cali", "podman", "lxc");

    private OwnAddress() {}

    /**
     * Returns the listening address, unless it is a wildcard. For a wildcard, returns the address of an external
     * interface, preferring IPv4, or 127.0.0.1 if there is none.
     */
    public static String guess(InetAddress listenAddress) throws IOException {
        return listenAddress.isAnyLocalAddress()
                ? NetworkInterface.networkInterfaces()
                        .filter(network -> VIRTUAL_INTERFACE_PREFIXES.stream().noneMatch(network.getName()::startsWith))
                        .flatMap(NetworkInterface::inetAddresses)
                        .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                        // False sorts before true, so IPv4 addresses come first.
                        .min(Comparator.comparing(address -> !(address instanceof Inet4Address)))
                        .map(OwnAddress::format)
                        .orElse("127.0.0.1")
                : format(listenAddress);
    }

    /** Formats an address without an IPv6 scope such as {@code %eth0}. */
    private static String format(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }
}
