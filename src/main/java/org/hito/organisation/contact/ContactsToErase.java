package org.hito.organisation.contact;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.erasure.ErasablePeople;
import org.hito.identity.erasure.RetentionPeriod;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Finds and erases contacts' personal data. The record of when and to what they consented stays. */
@Component
class ContactsToErase implements ErasablePeople {

    static final String KIND = "contact";

    private final ContactTable table;
    private final ContactAccounts accounts;
    private final JdbcClient jdbc;
    private final Clock clock;

    ContactsToErase(ContactTable table, ContactAccounts accounts, JdbcClient jdbc, Clock clock) {
        this.table = table;
        this.accounts = accounts;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Optional<PersonIdentifiers> find(UUID id) {
        return table.find(id).filter(it -> it.status() != Contact.Status.ERASED).map(it -> {
            Map<String, @Nullable String> values = table.values(id);
            return new PersonIdentifiers(
                    values.get("name"),
                    Stream.of(values.get("mail"), values.get("phone"))
                            .filter(StringUtils::hasText)
                            .toList(),
                    table.ofSamePerson(it).stream()
                            .flatMap(same -> Stream.of(same.id(), same.account()))
                            .filter(Objects::nonNull)
                            .toList());
        });
    }

    @Override
    public void forget(UUID id, @Nullable String mark) {
        Contact contact = table.lock(id);
        table.erased(id, clock.instant());
        accounts.forget(contact);
    }

    @Override
    public List<PersonMatch> search(String pattern, int most) {
        return jdbc.sql("""
                        SELECT c.id, v.data::jsonb ->> 'name' AS called, o.name AS firm FROM actor_contact c
                          JOIN actor_contact_value v ON v.contact = c.id JOIN organisation o ON o.id = c.organisation
                        WHERE c.erased_at IS NULL AND (v.data::jsonb ->> 'name' ILIKE :words OR v.data::jsonb ->> 'mail' ILIKE :words)
                        ORDER BY called, firm, c.id LIMIT :most
                        """)
                .param("words", pattern)
                .param("most", most)
                .query((row, n) -> new PersonMatch(
                        row.getString("called"),
                        row.getString("firm"),
                        "/contacts/" + row.getString("id") + "/erasure"))
                .list();
    }

    /** Contacts who withdrew their consent and have no other, which the erasure would cover too. */
    @Override
    public List<DueForErasure> due(Instant now) {
        int years = Objects.requireNonNull(RetentionPeriod.CONTACTS.years());
        return jdbc.sql("""
                        SELECT c.id, o.name, c.withdrawn_at FROM actor_contact c JOIN organisation o ON o.id = c.organisation
                        LEFT JOIN actor_contact_value v ON v.contact = c.id
                        WHERE c.erased_at IS NULL AND c.withdrawn_at < ? AND NOT %s ORDER BY c.withdrawn_at, c.id
                        """.formatted(ContactSql.hasConsent("c", "v", "true")))
                .param(Timestamp.from(
                        now.atOffset(ZoneOffset.UTC).minusYears(years).toInstant()))
                .query((row, n) -> new DueForErasure(
                        RetentionPeriod.CONTACTS,
                        row.getString("name"),
                        row.getTimestamp("withdrawn_at").toInstant(),
                        "/contacts/" + row.getString("id") + "/erasure"))
                .list();
    }
}
