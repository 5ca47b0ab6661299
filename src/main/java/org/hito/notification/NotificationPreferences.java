package org.hito.notification;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.identity.Addressee;
import org.hito.identity.People;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Stores each person's choice to receive a kind of notification at once, daily or never. The default is at once, except for overdue records. */
@Component
public class NotificationPreferences {

    private final JdbcClient jdbc;
    private final NotificationKinds notificationKinds;
    private final People people;
    private final CurrentUser currentUser;

    NotificationPreferences(
            JdbcClient jdbc, NotificationKinds notificationKinds, People people, CurrentUser currentUser) {
        this.jdbc = jdbc;
        this.notificationKinds = notificationKinds;
        this.people = people;
        this.currentUser = currentUser;
    }

    /**
     * The current user's preferences.
     *
     * @param email the address that mail goes to, or null if there is none
     */
    public record NotificationChoices(@Nullable String email, String language, List<KindChoice> kinds) {}

    public record KindChoice(String kind, Frequency frequency) {}

    private record ChoicesOf(UUID person) {}

    public NotificationChoices mine() {
        UUID person = currentUser.person();
        return RequestCache.read(new ChoicesOf(person), () -> load(person));
    }

    private NotificationChoices load(UUID person) {
        NotificationPreference notificationPreference =
                of(List.of(person)).getOrDefault(person, NotificationPreference.NONE);
        Addressee addressee = people.addressees(List.of(person)).get(person);
        return new NotificationChoices(
                addressee == null ? null : addressee.email(),
                notificationPreference.language().getLanguage(),
                notificationKinds.names().stream()
                        .map(kind -> new KindChoice(kind, notificationPreference.of(kind)))
                        .toList());
    }

    /**
     * @param language es or en, or null to leave it unchanged
     * @param chosen the frequencies by kind; other kinds stay unchanged
     */
    @Transactional
    public void choose(@Nullable String language, Map<String, Frequency> chosen) {
        UUID person = currentUser.person();
        if (language != null) {
            if (!List.of("es", "en").contains(language)) {
                throw new BadInput("problem.notification-language");
            }
            setLanguage(person, Locale.forLanguageTag(language));
        }
        List<String> known = notificationKinds.names();
        chosen.forEach((kind, frequency) -> {
            if (!known.contains(kind)) {
                throw new BadInput("problem.notification-kind", kind);
            }
            jdbc.sql("""
                            INSERT INTO notification_choice (person, kind, frequency) VALUES (?, ?, ?)
                            ON CONFLICT (person, kind) DO UPDATE SET frequency = excluded.frequency
                            """).params(person, kind, frequency.name()).update();
        });
    }

    /** Sets the language of the person's mails. */
    void setLanguage(UUID person, Locale language) {
        jdbc.sql("""
                        INSERT INTO notification_language (person, language) VALUES (?, ?)
                        ON CONFLICT (person) DO UPDATE SET language = excluded.language
                        """).params(person, language.getLanguage()).update();
    }

    /** The preferences of these people. People who never set any are omitted. */
    Map<UUID, NotificationPreference> of(Collection<UUID> people) {
        Map<UUID, Map<String, Frequency>> chosen = new HashMap<>();
        Map<UUID, Locale> languages = new HashMap<>();
        jdbc.sql("""
                        SELECT person, kind, frequency, NULL AS language FROM notification_choice WHERE person = ANY (:people)
                        UNION ALL
                        SELECT person, NULL, NULL, language FROM notification_language WHERE person = ANY (:people)
                        """).param("people", people.toArray(UUID[]::new)).query(row -> {
            UUID person = row.getObject("person", UUID.class);
            String language = row.getString("language");
            if (language == null) {
                chosen.computeIfAbsent(person, it -> new HashMap<>())
                        .put(row.getString("kind"), Frequency.valueOf(row.getString("frequency")));
            } else {
                languages.put(person, Locale.forLanguageTag(language));
            }
        });
        List<UUID> somebody = new ArrayList<>(chosen.keySet());
        somebody.addAll(languages.keySet());
        Map<UUID, NotificationPreference> all = new HashMap<>();
        somebody.forEach(it -> all.put(
                it,
                new NotificationPreference(
                        Objects.requireNonNullElse(languages.get(it), NotificationPreference.SPANISH),
                        chosen.getOrDefault(it, Map.of()))));
        return all;
    }
}
