package org.hito.organisation.register;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the former names of organisations. Initiatives use the directory's current name, and names typed earlier still
 * resolve.
 */
@Component
public class FormerNames {

    private final JdbcClient jdbc;

    FormerNames(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The current names of an initiative's participants, by each normalised former name. */
    public Map<String, String> currentNames(UUID initiative) {
        return by("a.name", initiative);
    }

    /** The ids of an initiative's participants, by each normalised former name. */
    Map<String, UUID> participants(UUID initiative) {
        Map<String, UUID> ids = new HashMap<>();
        by("a.id::text", initiative).forEach((name, id) -> ids.put(name, UUID.fromString(id)));
        return ids;
    }

    private Map<String, String> by(String column, UUID initiative) {
        Map<String, String> found = new HashMap<>();
        jdbc.sql("SELECT former, " + column + """
                         FROM actor a
                        JOIN organisation o ON o.id = a.organisation OR o.merged_into = a.organisation
                        CROSS JOIN LATERAL unnest(o.former_names || CASE WHEN o.merged_into IS NULL THEN '{}' ELSE ARRAY[o.name] END) former
                        WHERE a.initiative = ?
                        """).param(initiative).query(row -> {
            found.put(ClusterParticipant.normalised(row.getString(1)), row.getString(2));
        });
        return found;
    }

    /**
     * Stores an organisation's old name.
     *
     * @return the initiatives that used the old name and now use the new one
     */
    List<UUID> renamed(Organisation before, Organisation after) {
        jdbc.sql("""
                        UPDATE organisation SET former_names = array_append(array_remove(former_names, :name), :name) WHERE id = :id
                        """).param("name", before.name()).param("id", after.id()).update();
        return renameParticipants(after, before.name());
    }

    /** Renames the participants that have the old name, and returns their initiatives. */
    List<UUID> renameParticipants(Organisation organisation, String before) {
        return jdbc.sql("""
                        UPDATE actor a SET name = :name, name_key = :key
                        WHERE organisation = :id AND replace(name_key, ' ', '') = replace(:before, ' ', '')
                          AND NOT EXISTS (SELECT 1 FROM actor o WHERE o.initiative = a.initiative AND o.name_key = :key AND o.id <> a.id)
                        RETURNING initiative
                        """)
                .param("id", organisation.id())
                .param("name", organisation.name())
                .param("key", ClusterParticipant.normalised(organisation.name()))
                .param("before", ClusterParticipant.normalised(before))
                .query(UUID.class)
                .list();
    }

    /** The organisation's former names that are spelt like this one. */
    public List<String> like(UUID organisation, String name) {
        return jdbc
                .sql("SELECT unnest(former_names) FROM organisation WHERE id = ?")
                .param(organisation)
                .query((row, n) -> row.getString(1))
                .list()
                .stream()
                .filter(it -> ClusterParticipant.normalised(it).equals(ClusterParticipant.normalised(name)))
                .toList();
    }

    /** Frees a former name for another organisation. */
    public void forget(UUID organisation, String name) {
        jdbc.sql("UPDATE organisation SET former_names = array_remove(former_names, ?) WHERE id = ?")
                .params(name, organisation)
                .update();
    }

    /** Remembers which initiative brought an organisation into the register. */
    void namedBy(UUID organisation, UUID initiative) {
        jdbc.sql("UPDATE organisation SET named_by = ? WHERE id = ?")
                .params(initiative, organisation)
                .update();
    }

    /** Whether the directory knows the organisation only from this initiative's forms. */
    public boolean knownOnlyFrom(UUID initiative, UUID organisation) {
        @Nullable
        Boolean only = jdbc.sql("""
                        SELECT o.named_by = :initiative AND o.tax_id IS NULL AND o.merged_into IS NULL
                          AND NOT EXISTS (SELECT 1 FROM actor a WHERE a.organisation = o.id AND a.initiative <> :initiative)
                        FROM organisation o WHERE o.id = :organisation
                        """)
                .param("initiative", initiative)
                .param("organisation", organisation)
                .query(Boolean.class)
                .optional()
                .orElse(null);
        return Boolean.TRUE.equals(only);
    }
}
