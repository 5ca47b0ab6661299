package org.hito.organisation.sheet;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.activity.EconomicActivityCodes;
import org.hito.organisation.contact.ContactPerson;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores, for each valid row of an uploaded spreadsheet, the organisation that it names, its activity codes and its contact
 * person.
 */
@Component
class ImportDetailTable {

    /** @param organisation a registered one, or the id that a new one will get */
    record Row(int line, UUID organisation, @Nullable EconomicActivityCodes codes) {}

    record Person(int line, UUID organisation, ContactPerson person) {}

    record Counts(int organisations, int codes, int people) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;

    ImportDetailTable(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** @param rows only the first row of each organisation */
    void add(UUID id, List<Row> rows) {
        jdbc.sql("INSERT INTO actor_import_organisation (import, line, organisation, codes)"
                        + " SELECT ?, * FROM unnest(?::integer[], ?::uuid[], ?::text[]::jsonb[])")
                .param(id)
                .param(rows.stream().map(Row::line).toArray(Integer[]::new))
                .param(rows.stream().map(Row::organisation).toArray(UUID[]::new))
                .param(rows.stream()
                        .map(it -> it.codes() == null ? null : json.writeValueAsString(it.codes()))
                        .toArray(String[]::new))
                .update();
    }

    void addPeople(UUID id, UUID upload, List<Person> people) {
        jdbc.sql("INSERT INTO actor_import_contact (import, upload, line, organisation, person)"
                        + " SELECT ?, ?, * FROM unnest(?::integer[], ?::uuid[], ?::text[]::jsonb[])")
                .params(id, upload)
                .param(people.stream().map(Person::line).toArray(Integer[]::new))
                .param(people.stream().map(Person::organisation).toArray(UUID[]::new))
                .param(people.stream()
                        .map(it -> json.writeValueAsString(it.person()))
                        .toArray(String[]::new))
                .update();
    }

    Counts counts(UUID id) {
        return jdbc.sql("""
                        SELECT count(*) AS organisations, count(codes) AS codes,
                          (SELECT count(*) FROM actor_import_contact WHERE import = :id) AS people
                        FROM actor_import_organisation WHERE import = :id
                        """).param("id", id).query(Counts.class).single();
    }

    List<Row> rows(UUID id, int limit) {
        return jdbc.sql("SELECT * FROM actor_import_organisation WHERE import = ? ORDER BY line LIMIT ?")
                .params(id, limit)
                .query(Rows.of(Row.class))
                .list();
    }

    /** A batch of the rows that have codes and whose organisation is registered. They name the survivor of a merge. */
    List<Row> withCodes(UUID id, int after) {
        return jdbc.sql("""
                        SELECT r.line, coalesce(o.merged_into, o.id) AS organisation, r.codes
                        FROM actor_import_organisation r JOIN organisation o ON o.id = r.organisation
                        WHERE r.import = ? AND r.line > ? AND r.codes IS NOT NULL ORDER BY r.line LIMIT ?
                        """)
                .params(id, after, ImportTable.BATCH)
                .query(Rows.of(Row.class))
                .list();
    }

    /** The people of the organisations that are joining, or that are participants in one of the initiatives. */
    List<Person> people(UUID id, Collection<UUID> initiatives, Collection<UUID> joining) {
        return jdbc.sql("""
                        SELECT * FROM (
                          SELECT p.line, coalesce(o.merged_into, p.organisation) AS organisation, p.person
                          FROM actor_import_contact p LEFT JOIN organisation o ON o.id = p.organisation
                          WHERE p.import = ?) it
                        WHERE organisation = ANY (?)
                          OR organisation IN (SELECT organisation FROM actor WHERE initiative = ANY (?))
                        ORDER BY line
                        """)
                .param(id)
                .param(joining.toArray(UUID[]::new))
                .param(initiatives.toArray(UUID[]::new))
                .query(Rows.of(Person.class))
                .list();
    }

    void delete(UUID id) {
        jdbc.sql("DELETE FROM actor_import_contact WHERE import = ?").param(id).update();
        jdbc.sql("DELETE FROM actor_import_organisation WHERE import = ?")
                .param(id)
                .update();
    }
}
