package io.aion.avis.signin.access;

import java.util.Optional;

/** Where {@link Sessions} outlast a restart. It may keep only some of them. */
public interface SessionStore {

    /** A session was opened, or is in use. Called with every request. */
    void used(String id, SignedInPerson person);

    /** A session is over. */
    void ended(String id);

    /** Who had this session before the restart, if they may go on with it. */
    Optional<SignedInPerson> recall(String id);
}
