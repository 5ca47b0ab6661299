package org.hito.identity.invitation;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.hito.platform.text.NameNormaliser;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Generates a free username for an invited person, from the local part of the mail address or from the name. */
@Component
class Usernames {

    private static final int LONGEST = 50;
    private static final Set<String> PARTICLES = Set.of("de", "del", "la", "las", "los", "y", "da", "van", "von");

    private final JdbcClient jdbc;

    Usernames(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** A lock serialises concurrent invitations, so that they get different names. */
    String free(String displayName, String email) {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('identity.usernames'))")
                .query((row, n) -> n)
                .list();
        String name = wanted(displayName, email);
        // A contact export may have hundreds of addresses such as info@, so the numbers are not tried one query at a
        // time.
        Set<String> taken = jdbc.sql("SELECT username FROM person WHERE starts_with(username, ?)")
                .param(name)
                .query(String.class)
                .set();
        String free = name;
        for (int next = 2; taken.contains(free); next++) {
            free = name + next;
        }
        return free;
    }

    static String wanted(String displayName, String email) {
        String own = plain(email.strip().replaceFirst("@.*", ""));
        String name = own.length() < 2 ? plain(shortName(displayName)) : own;
        return name.length() < 2 ? "persona" : name;
    }

    /** The first name and one surname. In a name of four or more words, that is the second to last. */
    private static String shortName(String displayName) {
        List<String> words = Arrays.stream(NameNormaliser.of(displayName).split(" "))
                .filter(it -> !PARTICLES.contains(it))
                .toList();
        return words.size() < 2
                ? String.join("", words)
                : words.get(0) + "." + words.get(words.size() < 4 ? 1 : words.size() - 2);
    }

    private static String plain(String text) {
        String plain =
                text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9._-]+", "").replaceFirst("^[._-]+", "");
        return plain.substring(0, Math.min(plain.length(), LONGEST));
    }
}
