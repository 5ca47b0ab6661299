package org.hito.identity.erasure;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.RecordTypes;
import org.hito.identity.erasure.ErasablePeople.PersonIdentifiers;
import org.hito.identity.erasure.Erasure.AmbiguityReason;
import org.hito.identity.erasure.Erasure.AmbiguousTerm;
import org.hito.identity.erasure.NameVariants.Form;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Decides which of a person's names and contact details can be erased from all texts. It excludes those that could mean
 * another person, and names that the law requires to be retained.
 */
@Component
class ErasableTermSelector {

    private final JdbcClient jdbc;
    private final Clock clock;

    /** SQL for the names and addresses of everybody but the ids in {@code :own}. */
    private final String others;

    private final RecordTypes types;

    ErasableTermSelector(JdbcClient jdbc, Clock clock, List<NamesakeSource> namesakes, RecordTypes types) {
        this.jdbc = jdbc;
        this.clock = clock;
        this.others = namesakes.stream()
                .map(it -> " UNION ALL (" + it.query() + ")")
                .collect(Collectors.joining(
                        "",
                        "(SELECT id, display_name AS name, email AS mail, NULL::text AS phone FROM person",
                        ") known WHERE id <> ALL (:own)"));
        this.types = types;
    }

    /**
     * @param going the terms to erase from all unsealed data
     * @param shared the terms that could mean another person, and so stay in texts
     * @param retainedActions the number of decisions and payments that the person took part in, whose records keep the name
     * @param lastAct the time of the last of them, or null if there is none
     */
    record Verdict(
            List<String> going,
            List<AmbiguousTerm> shared,
            long acts,
            @Nullable Instant lastAct) {}

    private record RetainedActions(long count, @Nullable Instant last) {}

    Verdict of(PersonIdentifiers personIdentifiers) {
        RetainedActions retainedActions = retainedActions(personIdentifiers.own());
        List<String> going = new ArrayList<>();
        List<AmbiguousTerm> shared = new ArrayList<>();
        if (personIdentifiers.name() != null && !personIdentifiers.name().isBlank() && retainedActions.count == 0) {
            List<String> names = namesOfOthers(personIdentifiers.own());
            Stream.concat(
                            Stream.of(new Form(personIdentifiers.name(), false)),
                            NameVariants.of(personIdentifiers.name()).stream())
                    .forEach(it -> sort(it.words(), why(it, names), going, shared));
        }
        personIdentifiers.reached().stream()
                .filter(it -> !it.isBlank())
                .forEach(it -> sort(
                        it,
                        !isDistinctive(it)
                                ? AmbiguityReason.PLAIN
                                : isOfOthers(it, personIdentifiers.own()) ? AmbiguityReason.OTHERS : null,
                        going,
                        shared));
        return new Verdict(List.copyOf(going), List.copyOf(shared), retainedActions.count, retainedActions.last);
    }

    private static void sort(
            String word, @Nullable AmbiguityReason stays, List<String> going, List<AmbiguousTerm> shared) {
        if (stays == null) {
            going.add(word);
        } else {
            shared.add(new AmbiguousTerm(word, stays));
        }
    }

    private static @Nullable AmbiguityReason why(Form form, List<String> others) {
        return !isDistinctive(form.words())
                ? AmbiguityReason.PLAIN
                : form.given()
                        ? AmbiguityReason.GIVEN
                        : others.stream().anyMatch(it -> NameVariants.fits(form.words(), it))
                                ? AmbiguityReason.OTHERS
                                : null;
    }

    /** A single plain word could mean anyone or anything. */
    private static boolean isDistinctive(String word) {
        return word.strip().matches(".*\\S[\\s@._+-].*\\S|\\d{7,}");
    }

    private List<String> namesOfOthers(List<UUID> own) {
        return jdbc.sql("SELECT DISTINCT coalesce(name, '') FROM " + others)
                .param("own", own.toArray(UUID[]::new))
                .query(String.class)
                .list();
    }

    private boolean isOfOthers(String word, List<UUID> own) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM " + others
                        + " AND lower(:word) IN (lower(name), lower(mail), phone))")
                .param("own", own.toArray(UUID[]::new))
                .param("word", word.strip())
                .query(Boolean.class)
                .single();
    }

    private RetainedActions retainedActions(List<UUID> own) {
        int years = Objects.requireNonNull(RetentionPeriod.DECISIONS.years());
        return jdbc.sql("""
                        SELECT count(*), max(e.at) FROM audit_entry e LEFT JOIN audit_value v USING (stream, seq)
                        WHERE e.event = ANY (:staying) AND e.at > :since
                          AND (e.actor = ANY (:own) OR EXISTS (SELECT 1 FROM unnest(:own) id WHERE position(id::text IN v.data) > 0))
                        """)
                .param("staying", types.retainedEvents().keySet().toArray(String[]::new))
                .param("own", own.toArray(UUID[]::new))
                .param(
                        "since",
                        Timestamp.from(clock.instant()
                                .atOffset(ZoneOffset.UTC)
                                .minusYears(years)
                                .toInstant()))
                .query((row, n) -> new RetainedActions(
                        row.getLong(1),
                        row.getTimestamp(2) == null ? null : row.getTimestamp(2).toInstant()))
                .single();
    }
}
