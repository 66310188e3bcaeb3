package io.aion.sweeper.rules;

/**
 * Connection settings of a MySQL or MariaDB database whose tables list files to keep.
 *
 * @param host the server's host
 * @param port the server's port
 * @param name name of the database
 * @param user the user to connect as
 * @param passwordSecret name of the secret with the user's password
 * @param publicKeySecret name of the secret with the server's public RSA key; empty for none
 */
public record DatabaseSettings(
        String host, int port, String name, String user, String passwordSecret, String publicKeySecret) {

    /** Returns host, port and database name, for messages. */
    public String address() {
        return host + ":" + port + "/" + name;
    }
}
