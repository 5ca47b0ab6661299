package org.hito.organisation.contact;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.Annulments;
import org.hito.audit.SealedValues;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** SQL access to contacts. Personal data are not loaded after the consent is withdrawn. */
@Component
class ContactTable {

    private static final Rows<Contact> ROW = Rows.of(Contact.class);

    private static final String SELECT = """
            SELECT c.*, CASE WHEN c.withdrawn_at IS NULL THEN v.data END AS person, %s AS restricted_to, %s AS person_key
            FROM actor_contact c LEFT JOIN actor_contact_value v ON v.contact = c.id
            """.formatted(ContactSql.restrictedTo("c"), ContactSql.personKey("c", "v"));

    private final JdbcClient jdbc;
    private final JsonMapper json;

    ContactTable(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    Contact add(
            UUID organisation, ContactPerson person, GivenConsent consent, ConsentTerms terms, UUID by, Instant at) {
        UUID id = UUID.randomUUID();
        SealedValues values = person.seal();
        jdbc.sql("""
                        INSERT INTO actor_contact (id, organisation, purpose, obtained, consented_on, recorded_by, recorded_at, commitment,
                          text_version, controller, recorded_for, team_name)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        id,
                        organisation,
                        consent.purpose().name(),
                        consent.obtained().name(),
                        consent.consentedOn())
                .params(by, Timestamp.from(at), values.commitment(), terms.version())
                .param(terms.controller() == null ? null : json.writeValueAsString(terms.controller()))
                .param(terms.initiative())
                .param(terms.teamName())
                .update();
        jdbc.sql("INSERT INTO actor_contact_value (contact, salt, data) VALUES (?, ?, ?)")
                .params(id, values.salt(), values.data())
                .update();
        return get(id);
    }

    /** The person's contacts for all purposes, this one and withdrawn ones included. */
    List<Contact> ofSamePerson(Contact contact) {
        return of(contact.organisation()).stream()
                .filter(it -> it.personKey().equals(contact.personKey()))
                .toList();
    }

    void deleteLinks(UUID id) {
        jdbc.sql("DELETE FROM actor_consent_link WHERE contact = ?").param(id).update();
    }

    List<Contact> of(UUID organisation) {
        return jdbc.sql(SELECT + " WHERE c.organisation = ? AND "
                        + Annulments.notAnnulled(CorrectableContacts.TYPE, "c.id") + " ORDER BY c.recorded_at, c.id")
                .param(organisation)
                .query(ROW)
                .list();
    }

    /** The names of the consenting contacts of organisations that participate in these initiatives. */
    List<PersonSuggestions.SuggestedPerson> namedIn(Collection<UUID> initiatives) {
        return jdbc.sql("""
                        SELECT DISTINCT v.data::jsonb ->> 'name' AS name, o.name AS organisation
                        FROM actor_contact c JOIN actor_contact_value v ON v.contact = c.id JOIN organisation o ON o.id = c.organisation
                        WHERE c.withdrawn_at IS NULL AND %s
                          AND EXISTS (SELECT 1 FROM actor a WHERE a.organisation = c.organisation AND a.initiative = ANY (?))
                        ORDER BY name, organisation
                        """.formatted(ContactSql.unrestricted("c")))
                .param(initiatives.toArray(UUID[]::new))
                .query(PersonSuggestions.SuggestedPerson.class)
                .list();
    }

    /** The mail addresses of the contacts of an initiative's participants. */
    List<ContactsWithAccount.ContactAddress> addressesIn(UUID initiative) {
        return jdbc.sql("""
                        SELECT DISTINCT c.organisation, lower(v.data::jsonb ->> 'mail') AS mail
                        FROM actor_contact c JOIN actor_contact_value v ON v.contact = c.id
                          JOIN actor a ON a.organisation = c.organisation
                        WHERE c.withdrawn_at IS NULL AND a.initiative = ? AND v.data::jsonb ->> 'mail' <> '' AND %s
                        """.formatted(ContactSql.unrestricted("c")))
                .param(initiative)
                .query(ContactsWithAccount.ContactAddress.class)
                .list();
    }

    Contact get(UUID id) {
        return find(id).orElseThrow(() -> new NotFound("problem.contact-not-found"));
    }

    Optional<Contact> find(UUID id) {
        return jdbc.sql(SELECT + " WHERE c.id = ?").param(id).query(ROW).optional();
    }

    /** The person's data, even after the consent is withdrawn. Only for erasure. */
    Map<String, @Nullable String> values(UUID id) {
        return jdbc
                .sql(
                        "SELECT key, value FROM actor_contact_value v, jsonb_each_text(v.data::jsonb) WHERE contact = ? AND value IS NOT NULL")
                .param(id)
                .query((row, n) -> Map.entry(row.getString(1), row.getString(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    Optional<Contact> withAccount(UUID person) {
        return jdbc.sql(SELECT + " WHERE c.account = ?")
                .param(person)
                .query(ROW)
                .optional();
    }

    void assignAccount(UUID id, UUID account) {
        jdbc.sql("UPDATE actor_contact SET account = ? WHERE id = ?")
                .params(account, id)
                .update();
    }

    /** Locks all contacts of the organisation in one order, because a change can cover several purposes. */
    Contact lock(UUID id) {
        jdbc.sql(
                        "SELECT id FROM actor_contact WHERE organisation = (SELECT organisation FROM actor_contact WHERE id = ?)"
                                + " ORDER BY id FOR UPDATE")
                .param(id)
                .query(UUID.class)
                .list();
        return get(id);
    }

    void correct(UUID id, ConsentWay obtained, LocalDate consentedOn, SealedValues values) {
        jdbc.sql("UPDATE actor_contact SET obtained = ?, consented_on = ?, commitment = ? WHERE id = ?")
                .params(obtained.name(), consentedOn, values.commitment(), id)
                .update();
        jdbc.sql("UPDATE actor_contact_value SET salt = ?, data = ? WHERE contact = ?")
                .params(values.salt(), values.data(), id)
                .update();
    }

    void withdrawn(UUID id, Instant at) {
        jdbc.sql("UPDATE actor_contact SET withdrawn_at = ? WHERE id = ?")
                .params(Timestamp.from(at), id)
                .update();
    }

    /** Deletes the personal data and the salt. The remaining hash reveals nothing. */
    void erased(UUID id, Instant at) {
        jdbc.sql("UPDATE actor_contact SET erased_at = ?, withdrawn_at = coalesce(withdrawn_at, ?) WHERE id = ?")
                .params(Timestamp.from(at), Timestamp.from(at), id)
                .update();
        jdbc.sql("DELETE FROM actor_contact_value WHERE contact = ?").param(id).update();
    }
}
