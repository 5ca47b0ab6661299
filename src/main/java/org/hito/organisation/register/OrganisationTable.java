package org.hito.organisation.register;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.FormOption;
import org.hito.platform.RequestCache;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.sql.StoredEnum;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the directory of organisations. */
@Component
class OrganisationTable {

    private static final double SIMILAR = 0.4;
    private static final int SIMILAR_SHOWN = 5;

    private final JdbcClient jdbc;

    OrganisationTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Serialises registrations, so that each organisation is registered once. */
    void lock() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended('actor.organisations', 0))::text")
                .query(String.class)
                .optional();
    }

    Optional<Organisation> find(UUID id) {
        return RequestCache.read(
                new One(id),
                () -> jdbc.sql("SELECT * FROM organisation WHERE id = ?")
                        .param(id)
                        .query(OrganisationTable::row)
                        .optional());
    }

    private record One(UUID id) {}

    /** Remembers which fields an initiative's form has filled in, for {@link FactsCorrector}. */
    void supplied(Organisation before, Organisation after, UUID initiative) {
        Map<String, @Nullable Object> known = facts(before);
        String[] fields = facts(after).entrySet().stream()
                .filter(it -> !Objects.equals(it.getValue(), known.get(it.getKey())))
                .map(it -> initiative + " " + it.getKey())
                .toArray(String[]::new);
        if (fields.length > 0) {
            jdbc.sql(
                            "UPDATE organisation SET supplied = supplied || ?::text[] WHERE id = ? AND named_by IS DISTINCT FROM ?")
                    .param(fields)
                    .params(after.id(), initiative)
                    .update();
        }
    }

    List<Organisation> all(Collection<UUID> ids) {
        return jdbc.sql("SELECT * FROM organisation WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query(OrganisationTable::row)
                .list();
    }

    /** Locks the firms in id order, so that of two initiatives that check the same firm, one waits. */
    List<Organisation> firms(Collection<UUID> ids) {
        return jdbc.sql("SELECT * FROM organisation WHERE id = ANY (?) AND kind = 'FIRM' ORDER BY id FOR UPDATE")
                .param(ids.toArray(UUID[]::new))
                .query(OrganisationTable::row)
                .list();
    }

    /** A merged organisation resolves to its survivor. */
    Optional<Organisation> byTaxId(TaxId taxId) {
        return jdbc.sql("""
                        SELECT o.* FROM organisation numbered JOIN organisation o ON o.id = coalesce(numbered.merged_into, numbered.id)
                        WHERE numbered.tax_id = ? ORDER BY numbered.merged_into IS NOT NULL, numbered.registered_at LIMIT 1
                        """).param(taxId.digits()).query(OrganisationTable::row).optional();
    }

    /**
     * Finds an organisation by exact name, then by equivalent spelling ({@code S.A.S.} and {@code SAS}), then as the only
     * one that differs just in its legal form. Of several, the oldest wins. A merged one resolves to its survivor.
     */
    Optional<Organisation> byName(String nameKey) {
        return spelt(nameKey).or(() -> butForLegalForm(nameKey));
    }

    private Optional<Organisation> butForLegalForm(String nameKey) {
        List<Organisation> found = jdbc.sql("""
                        SELECT * FROM organisation WHERE id IN (
                          SELECT coalesce(merged_into, id) FROM organisation
                          WHERE starts_with(replace(name_key, ' ', ''), :bare)
                            AND replace(regexp_replace(name_key, :legalForm, ''), ' ', '') = :bare)
                        LIMIT 2
                        """)
                .param("bare", NameNormaliser.withoutLegalForm(nameKey).replace(" ", ""))
                .param("legalForm", NameNormaliser.LEGAL_FORM)
                .query(OrganisationTable::row)
                .list();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    private Optional<Organisation> spelt(String nameKey) {
        return jdbc.sql("""
                        SELECT o.* FROM organisation named JOIN organisation o ON o.id = coalesce(named.merged_into, named.id)
                        WHERE replace(named.name_key, ' ', '') = replace(:key, ' ', '')
                        ORDER BY named.name_key <> :key, named.merged_into IS NOT NULL, named.registered_at, named.id LIMIT 1
                        """).param("key", nameKey).query(OrganisationTable::row).optional();
    }

    Map<UUID, String> names(Collection<UUID> ids) {
        return jdbc
                .sql("SELECT id, name FROM organisation WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject("id", UUID.class), row.getString("name")))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The one that it was merged into. */
    Optional<UUID> mergedInto(UUID id) {
        return jdbc.sql("SELECT merged_into FROM organisation WHERE id = ? AND merged_into IS NOT NULL")
                .param(id)
                .query(UUID.class)
                .optional();
    }

    void add(Organisation organisation, Instant now) {
        jdbc.sql("""
                        INSERT INTO organisation (id, name, name_key, tax_id, kind, size, chain_links, anchor, constituted, municipality, registered_at)
                        VALUES (:id, :name, :nameKey, :taxId, :kind, :size, :chainLinks, :anchor, :constituted, :municipality, :now)
                        """)
                .params(columns(organisation))
                .param("now", Timestamp.from(now))
                .update();
    }

    void change(Organisation organisation) {
        jdbc.sql("""
                        UPDATE organisation SET name = :name, name_key = :nameKey, tax_id = :taxId, kind = :kind, size = :size,
                          chain_links = :chainLinks, anchor = :anchor, constituted = :constituted, municipality = :municipality
                        WHERE id = :id
                        """).params(columns(organisation)).update();
    }

    /** Firms by name. */
    List<FormOption> firms() {
        return options("kind = 'FIRM'");
    }

    List<FormOption> options() {
        return options("true");
    }

    private List<FormOption> options(String condition) {
        return jdbc.sql("SELECT id, name FROM organisation WHERE " + condition
                        + " AND merged_into IS NULL ORDER BY name_key, id")
                .query((row, n) -> new FormOption(row.getString(1), row.getString(2)))
                .list();
    }

    /**
     * The organisations with nearly the same name, most similar first.
     *
     * @param excludedId an id to exclude, or null
     */
    List<Organisation> similar(@Nullable UUID excludedId, String name) {
        return jdbc.sql("""
                        SELECT o.* FROM organisations_like(:key, :least) near JOIN organisation o ON o.id = near.id
                        WHERE o.id IS DISTINCT FROM CAST(:id AS uuid) ORDER BY near.likeness DESC, o.id LIMIT :rows
                        """)
                .param("id", excludedId)
                .param("key", ClusterParticipant.normalised(name))
                .param("least", SIMILAR)
                .param("rows", SIMILAR_SHOWN)
                .query(OrganisationTable::row)
                .list();
    }

    /** Initiatives in which it takes part. */
    List<UUID> initiatives(UUID organisation) {
        return RequestCache.read(
                new TakesPart(organisation),
                () -> jdbc.sql("SELECT initiative FROM actor WHERE organisation = ? ORDER BY initiative")
                        .param(organisation)
                        .query(UUID.class)
                        .list());
    }

    private record TakesPart(UUID organisation) {}

    boolean doesMoreThanContribute(UUID organisation, UUID initiative) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM actor a WHERE a.organisation = ? AND a.initiative = ? AND "
                        + ParticipantTable.NO_MERE_CONTRIBUTOR + ")")
                .params(organisation, initiative)
                .query(Boolean.class)
                .single();
    }

    /** The organisation's values for the audit log. */
    static Map<String, @Nullable Object> facts(Organisation it) {
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("name", it.name());
        facts.put("taxId", it.taxId() == null ? null : it.taxId().digits());
        facts.put("kind", name(it.kind()));
        facts.put("size", name(it.size()));
        facts.put("chainLinks", it.chainLinks().stream().map(Enum::name).toList());
        facts.put("anchor", it.anchor());
        facts.put("constituted", it.constituted());
        facts.put("municipality", it.municipality());
        return facts;
    }

    private static Map<String, @Nullable Object> columns(Organisation it) {
        Map<String, @Nullable Object> columns = facts(it);
        columns.put("id", it.id());
        columns.put("nameKey", ClusterParticipant.normalised(it.name()));
        columns.put("chainLinks", it.chainLinks().stream().map(Enum::name).toArray(String[]::new));
        return columns;
    }

    private static @Nullable String name(@Nullable Enum<?> constant) {
        return constant == null ? null : constant.name();
    }

    static Organisation row(ResultSet row, int n) throws SQLException {
        String taxId = row.getString("tax_id");
        String kind = row.getString("kind");
        String size = row.getString("size");
        Array links = row.getArray("chain_links");
        return new Organisation(
                row.getObject("id", UUID.class),
                row.getString("name"),
                taxId == null ? null : new TaxId(taxId),
                kind == null ? null : StoredEnum.of(ActorKind.class, kind),
                size == null ? null : StoredEnum.of(FirmSize.class, size),
                Arrays.stream((String[]) links.getArray())
                        .flatMap(it -> StoredEnum.find(ChainLink.class, it).stream())
                        .toList(),
                row.getBoolean("anchor"),
                row.getObject("constituted", Boolean.class),
                row.getString("municipality"));
    }
}
