package org.hito.admin.retention;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.ErasureTerms;
import org.hito.identity.account.PersonEraser;
import org.hito.identity.erasure.ErasablePeople;
import org.hito.identity.erasure.RetentionPeriod;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds and erases the personal data of current and former user accounts. */
@Component
class AccountsToErase implements ErasablePeople {

    static final String KIND = "person";

    private final PersonEraser personEraser;
    private final JdbcClient jdbc;

    AccountsToErase(PersonEraser personEraser, JdbcClient jdbc) {
        this.personEraser = personEraser;
        this.jdbc = jdbc;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Optional<PersonIdentifiers> find(UUID id) {
        return personEraser
                .personalData(id)
                .map(it -> new PersonIdentifiers(
                        it.displayName(),
                        Stream.concat(Stream.of(it.email(), it.username()), loggedAddresses(id).stream())
                                .filter(Objects::nonNull)
                                .distinct()
                                .toList(),
                        List.of(id)));
    }

    /** The audit log also has the person's former mail addresses. */
    private List<String> loggedAddresses(UUID id) {
        return jdbc.sql("""
                        SELECT DISTINCT address
                        FROM audit_entry e JOIN audit_value v USING (stream, seq), audit_readable(v.data) d,
                          unnest(CASE WHEN e.event = 'identity.person-changed'
                            THEN ARRAY[d #>> '{email,before}', d #>> '{email,after}']
                            ELSE ARRAY[d ->> 'email'] END) address
                        WHERE e.stream = 'system' AND position(:id IN v.data) > 0 AND d ->> 'person' = :id
                          AND e.event IN ('identity.person-added', 'identity.first-administrator-made',
                            'identity.address-recorded', 'identity.person-changed')
                          AND position(:mark IN address) = 0
                        ORDER BY address
                        """)
                .param("id", id.toString())
                .param("mark", ErasureTerms.MARK)
                .query(String.class)
                .list();
    }

    @Override
    public void forget(UUID id, @Nullable String mark) {
        personEraser.erase(id, mark);
    }

    @Override
    public List<PersonMatch> search(String pattern, int most) {
        return jdbc.sql("""
                        SELECT id, display_name, username FROM person_view
                        WHERE NOT service AND username NOT LIKE 'erased-%' AND (display_name ILIKE :words OR email ILIKE :words)
                        ORDER BY display_name, id LIMIT :most
                        """)
                .param("words", pattern)
                .param("most", most)
                .query((row, n) -> new PersonMatch(
                        row.getString("display_name"),
                        row.getString("username"),
                        "/people/" + row.getString("id") + "/erasure"))
                .list();
    }

    /** Accounts that were closed and not reopened, and whose retention period has ended. */
    @Override
    public List<DueForErasure> due(Instant now) {
        int years = Objects.requireNonNull(RetentionPeriod.ACCOUNTS.years());
        return jdbc.sql("""
                        SELECT p.id, p.display_name, max(e.at) AS since FROM person_view p
                          JOIN audit_entry e ON e.stream = 'system' AND e.event = 'identity.person-disabled'
                          JOIN audit_value v ON v.stream = e.stream AND v.seq = e.seq AND position(p.id::text IN v.data) > 0
                        WHERE NOT p.enabled AND NOT p.service AND p.username NOT LIKE 'erased-%'
                        GROUP BY p.id, p.display_name HAVING max(e.at) < ? ORDER BY since, p.id
                        """)
                .param(Timestamp.from(
                        now.atOffset(ZoneOffset.UTC).minusYears(years).toInstant()))
                .query((row, n) -> new DueForErasure(
                        RetentionPeriod.ACCOUNTS,
                        row.getString("display_name"),
                        row.getTimestamp("since").toInstant(),
                        "/people/" + row.getString("id") + "/erasure"))
                .list();
    }
}
