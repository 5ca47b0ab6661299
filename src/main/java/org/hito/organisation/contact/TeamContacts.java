package org.hito.organisation.contact;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The people whom an initiative's team may contact: those of its participants, and those that it recorded elsewhere. */
@Component
public class TeamContacts {

    /** @param purposeNames the constants of the valid consents, separated by commas */
    public record TeamContact(
            UUID id,
            UUID organisation,
            String firm,
            String name,
            @Nullable String position,
            @Nullable String mail,
            @Nullable String phone,
            String purposeNames) {

        public List<ContactPurpose> purposes() {
            return Stream.of(purposeNames.split(","))
                    .map(ContactPurpose::valueOf)
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    private static final String SELECT = """
            SELECT DISTINCT ON (person_key) id, organisation, firm, person ->> 'name' AS name, person ->> 'position' AS position,
              nullif(person ->> 'mail', '') AS mail, person ->> 'phone' AS phone,
              string_agg(purpose, ',') OVER (PARTITION BY person_key) AS purpose_names
            FROM (SELECT c.*, o.name AS firm, v.data::jsonb AS person, %s AS person_key
              FROM actor_contact c JOIN actor_contact_value v ON v.contact = c.id JOIN organisation o ON o.id = c.organisation
              WHERE c.organisation IN (SELECT organisation FROM actor WHERE initiative = :initiative
                  UNION SELECT organisation FROM actor_contact WHERE recorded_for = :initiative)
                AND (c.recorded_for = :initiative
                  OR (%s AND c.organisation IN (SELECT organisation FROM actor WHERE initiative = :initiative)))
                AND c.withdrawn_at IS NULL AND :purpose IN ('', c.purpose) AND %s) consent
            ORDER BY person_key, recorded_at, id
            """;

    /** A list for news is a mailing list, so it has the limits of {@link NewsSubscribers}. */
    private static final String SUBSCRIBED = ContactSql.unrestricted("c") + """
             AND NOT EXISTS (SELECT 1 FROM actor_contact w JOIN actor_contact_value wv ON wv.contact = w.id
              WHERE w.purpose = 'NEWS' AND w.withdrawn_at >= c.recorded_at
                AND lower(wv.data::jsonb ->> 'mail') = lower(v.data::jsonb ->> 'mail'))
            """;

    private final JdbcClient jdbc;
    private final InitiativeAccess access;

    TeamContacts(JdbcClient jdbc, InitiativeAccess access) {
        this.jdbc = jdbc;
        this.access = access;
    }

    /** @param purpose null for all */
    public SqlSource<TeamContact> source(Initiative initiative, @Nullable ContactPurpose purpose) {
        if (access.sight(initiative) != InitiativeAccess.Sight.TEAM) {
            throw new NotAllowed("problem.contacts-of-team");
        }
        String select = SELECT.formatted(
                ContactSql.personKey("c", "v"),
                ContactSql.unrestricted("c"),
                purpose == ContactPurpose.NEWS ? SUBSCRIBED : "true");
        return SqlSource.of(jdbc, select, Rows.of(TeamContact.class))
                .param("initiative", initiative.id())
                .param("purpose", Objects.toString(purpose, ""))
                .ascending(SortKey.text("name"))
                .alwaysExact();
    }
}
