package io.aion.avis.signin.access;

import java.util.regex.Pattern;

/**
 * The legacy endpoints that remote programs may call without a token.
 *
 * <p>Before AION had sign-in, these endpoints needed no token if {@code server.address} made AION reachable from other
 * machines. The read-only endpoints stay open until a user or sign-in provider is configured.
 *
 * <p>Static kanban are messages retained under a topic. Their endpoints always stay open, because their clients can't
 * send a token. Through a reverse proxy, however, they too are open only until a user or provider is configured,
 * because every visitor of the web UI can reach the proxy.
 */
public final class LegacyOpenPaths {

    private static final Pattern READ_ONLY_PATHS = Pattern.compile("/api/(?:"
            + "board(?:/events)?"
            + "|dead(?:/[^/]+)?"
            + "|devices|kanban|leadership|queues|topology"
            + "|file(?:/faults|/revisions(?:/[^/]+)?)?"
            + "|services(?:/[^/]+(?:/explain|/[^/]+/log)?)?"
            + "|trace/[^/]+"
            + ")");

    private static final String STATIC_KANBAN_PREFIX = "/api/static/";

    private LegacyOpenPaths() {}

    /** Returns whether the path is one of the read-only legacy endpoints. */
    public static boolean isReadOnly(String path) {
        return READ_ONLY_PATHS.matcher(path).matches();
    }

    /** Returns whether the path is for static kanban, which may also be written. */
    public static boolean isStaticKanban(String path) {
        return path.startsWith(STATIC_KANBAN_PREFIX);
    }
}
