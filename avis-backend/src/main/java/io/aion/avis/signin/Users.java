package io.aion.avis.signin;

import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.User;
import io.aion.spring.AtomicFile;
import io.aion.spring.ProblemException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the users who sign in with a password. The files are small and rarely needed, so they are not cached. */
public final class Users {

    private static final Logger LOG = LoggerFactory.getLogger(Users.class);
    private static final int MAX_USERS = 1_000;

    private final AtomicFile mainFile;
    /**
     * Users with the role screen are stored separately. Earlier releases reject a file with an unknown role, which
     * would lock operators out after a rollback.
     */
    private final AtomicFile screenFile;

    /** Creates a store in the folder. The files are created with the first user. */
    public Users(Path folder) {
        this.mainFile = AtomicFile.secret(folder.resolve("users"));
        this.screenFile = AtomicFile.secret(folder.resolve("screen-users"));
    }

    /** Returns all users, sorted by name. */
    synchronized List<User> all() {
        Map<String, User> byName = new TreeMap<>();
        // An earlier release does not see the screen file, so after a rollback it may have added the same name to the
        // main file. The main file wins.
        Stream.concat(read(mainFile).stream(), read(screenFile).stream())
                .forEach(user -> byName.putIfAbsent(user.name(), user));
        return List.copyOf(byName.values());
    }

    Optional<User> find(String name) {
        return all().stream().filter(user -> user.name().equals(name)).findFirst();
    }

    private static List<User> read(AtomicFile file) {
        try {
            return User.parse(file.read());
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} can't be read, so nobody can sign in with a password", file, e);
            throw ProblemException.unavailable(
                    "could not read the user file; fix or delete " + file + " (" + e.getMessage() + ")");
        }
    }

    /** Returns whether a user was ever created. Removing the last user must not reopen anonymous access. */
    boolean hasEverHadUsers() {
        return mainFile.lastModified().isPresent();
    }

    /** Adds a user, or replaces the user with the same name. */
    synchronized void put(User user) {
        List<User> users = allExcept(user.name());
        if (users.size() >= MAX_USERS) {
            throw ProblemException.conflict("there are already " + MAX_USERS
                    + " users, which is the maximum; remove one, or use OpenID Connect");
        }
        users.add(user);
        write(users);
    }

    /** Removes a user, and returns whether that user existed. */
    synchronized boolean remove(String name) {
        List<User> others = allExcept(name);
        boolean existed = others.size() < all().size();
        if (existed) {
            write(others);
        }
        return existed;
    }

    private List<User> allExcept(String name) {
        return new ArrayList<>(
                all().stream().filter(user -> !user.name().equals(name)).toList());
    }

    private void write(List<User> users) {
        write(mainFile, users.stream().filter(user -> user.role() != Role.SCREEN));
        write(screenFile, users.stream().filter(user -> user.role() == Role.SCREEN));
    }

    private static void write(AtomicFile file, Stream<User> users) {
        try {
            file.write(users.sorted(Comparator.comparing(User::name))
                    .map(User::toLine)
                    .collect(Collectors.joining()));
        } catch (IOException e) {
            LOG.warn("{} can't be written", file, e);
            throw ProblemException.unavailable("could not write the user file " + file
                    + ". The disk may be full, or AION may lack write permission for the folder.");
        }
    }
}
