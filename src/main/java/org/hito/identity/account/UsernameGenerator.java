package org.hito.identity.account;

import java.text.Normalizer;
import java.util.Locale;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Derives a unique username from a name, appending a number if it is already taken. */
@Component
class UsernameGenerator {

    private static final int LONGEST = 50;

    private final PersonRepository people;
    private final JdbcClient jdbc;

    UsernameGenerator(PersonRepository people, JdbcClient jdbc) {
        this.people = people;
        this.jdbc = jdbc;
    }

    /**
     * Concurrent calls are serialised by a lock.
     *
     * @param otherwise the fallback if nothing usable is left of the name
     */
    String of(String name, String otherwise) {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('identity.usernames'))")
                .query((row, n) -> n)
                .list();
        String plain = Normalizer.normalize(name, Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9.]+", "-")
                .replaceAll("^[^a-z0-9]+", "");
        String stem = plain.length() < 2 ? otherwise : plain.substring(0, Math.min(plain.length(), LONGEST));
        int next = 1;
        String free = stem;
        while (people.findByUsername(free).isPresent()) {
            next++;
            free = stem + "-" + next;
        }
        return free;
    }
}
