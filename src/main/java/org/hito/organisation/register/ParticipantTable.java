package org.hito.organisation.register;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to an initiative's participants and commitments. A dropped commitment stays in the table, but is not listed. */
@Component
class ParticipantTable {

    /** The condition that {@code actor a} does more than contribute. Councils read only those. */
    static final String NO_MERE_CONTRIBUTOR =
            "(a.joined OR NOT EXISTS (SELECT 1 FROM actor_standing s WHERE s.actor = a.id AND s.standing = 'CONTRIBUTOR'))";

    /** The condition that the current user may read that {@code actor a} is in the register of {@code initiative i}. */
    static final String SEEN =
            "(%s AND (%s OR %s))".formatted(InitiativeAccess.SEEN, NO_MERE_CONTRIBUTOR, InitiativeAccess.WORK_SEEN);

    private static final Rows<Commitment> COMMITMENT = Rows.of(Commitment.class);
    private static final Rows<ClusterParticipant> PARTICIPANT = Rows.of(ClusterParticipant.class);
    private static final Rows<Part> PART = Rows.of(Part.class);

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;

    ParticipantTable(JdbcClient jdbc, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.locks = locks;
    }

    /** Serialises changes to one initiative's register. */
    void lock(UUID initiative) {
        locks.lock(initiative);
    }

    List<ClusterParticipant> actors(UUID initiative) {
        return jdbc.sql("""
                        SELECT id, name, kind, chain_link, size, anchor, municipality, contact, why_key
                        FROM actor WHERE initiative = ? ORDER BY lower(name), id
                        """).param(initiative).query(PARTICIPANT).list();
    }

    /** The names of the participants that are firms, according to the initiative or else the directory. */
    List<String> firms(UUID initiative) {
        return jdbc.sql("""
                        SELECT a.name FROM actor a JOIN organisation o ON o.id = a.organisation
                        WHERE a.initiative = ? AND coalesce(a.kind, o.kind) = 'FIRM' ORDER BY lower(a.name), a.id
                        """).param(initiative).query(String.class).list();
    }

    /**
     * A name of a firm.
     *
     * @param living the firm's current id
     * @param known the id of the organisation that had the name, which may have been merged into it
     */
    record FirmName(UUID living, UUID known, String name) {}

    /**
     * All names of the initiative's firms: former names, those of merged organisations, those in the directory, and last the
     * name in the initiative.
     */
    List<FirmName> firmNames(UUID initiative) {
        return jdbc.sql("""
                        WITH firm AS (
                          SELECT o.id, o.name, o.former_names, a.name AS called FROM actor a JOIN organisation o ON o.id = a.organisation
                          WHERE a.initiative = ? AND coalesce(a.kind, o.kind) = 'FIRM')
                        SELECT f.id AS living, m.id AS known, m.name, 1 AS age FROM firm f JOIN organisation m ON m.merged_into = f.id
                        UNION ALL SELECT f.id, m.id, unnest(m.former_names), 0 FROM firm f JOIN organisation m ON m.merged_into = f.id
                        UNION ALL SELECT id, id, unnest(former_names), 0 FROM firm
                        UNION ALL SELECT id, id, name, 2 FROM firm
                        UNION ALL SELECT id, id, called, 3 FROM firm
                        ORDER BY age, name, known
                        """).param(initiative).query(FirmName.class).list();
    }

    /** The organisation ids by participant id. */
    Map<UUID, UUID> organisations(UUID initiative) {
        return jdbc
                .sql("SELECT id, organisation FROM actor WHERE initiative = ?")
                .param(initiative)
                .query((row, n) -> Map.entry(row.getObject(1, UUID.class), row.getObject(2, UUID.class)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** A participant's status in its initiative. For a firm, it follows from the enrolment. */
    record Part(UUID organisation, @Nullable ActorKind knownKind, Standing standing, List<String> reasons) {}

    /** In the order of their names. */
    Map<ClusterParticipant, Part> parts(UUID initiative) {
        Map<ClusterParticipant, Part> found = new LinkedHashMap<>();
        jdbc.sql("""
                        SELECT a.id, a.name, a.kind, a.chain_link, a.size, a.anchor, a.municipality, a.contact, a.why_key,
                          a.organisation, coalesce(a.kind, o.kind) AS known_kind, s.standing, s.reasons
                        FROM actor_standing s JOIN actor a ON a.id = s.actor JOIN organisation o ON o.id = a.organisation
                        WHERE s.initiative = ? ORDER BY lower(a.name), a.id
                        """).param(initiative).query(row -> {
            found.put(PARTICIPANT.mapRow(row, 0), PART.mapRow(row, 0));
        });
        return found;
    }

    void joined(Collection<UUID> participants) {
        jdbc.sql("UPDATE actor SET joined = true WHERE id = ANY (?) AND NOT joined")
                .param(participants.toArray(UUID[]::new))
                .update();
    }

    void keepAsContributors(UUID initiative, List<UUID> organisations) {
        jdbc.sql("""
                        UPDATE actor a SET joined = false WHERE initiative = ? AND organisation = ANY (?) AND joined AND kind IS NULL
                          AND NOT EXISTS (SELECT 1 FROM enrolment e WHERE e.initiative = a.initiative AND e.organisation = a.organisation)
                        """)
                .param(initiative)
                .param(organisations.toArray(UUID[]::new))
                .update();
    }

    /** Inserts the organisation as a contributor, until it joins. */
    void insert(UUID initiative, UUID organisation, String key, ClusterParticipant participant) {
        jdbc.sql("""
                        INSERT INTO actor (id, initiative, organisation, name_key, name, kind, chain_link, size, anchor, municipality, contact, why_key, joined)
                        VALUES (:id, :initiative, :organisation, :key, :name, :kind, :chainLink, :size, :anchor, :municipality, :contact, :whyKey, false)
                        """)
                .param("initiative", initiative)
                .param("organisation", organisation)
                .param("key", key)
                .param("id", participant.id())
                .params(facts(participant))
                .update();
    }

    void update(ClusterParticipant participant) {
        jdbc.sql("""
                        UPDATE actor SET name = :name, kind = :kind, chain_link = :chainLink, size = :size, anchor = :anchor,
                          municipality = :municipality, contact = :contact, why_key = :whyKey WHERE id = :id
                        """).param("id", participant.id()).params(facts(participant)).update();
    }

    /** People whom a form named before they were asked for their consent (Ley 1581/2012). */
    List<String> earlierContacts(UUID organisation) {
        return jdbc.sql("SELECT DISTINCT contact FROM actor WHERE organisation = ? AND contact IS NOT NULL ORDER BY 1")
                .param(organisation)
                .query(String.class)
                .list();
    }

    int eraseEarlierContacts(UUID organisation) {
        return jdbc.sql("UPDATE actor SET contact = NULL WHERE organisation = ? AND contact IS NOT NULL")
                .param(organisation)
                .update();
    }

    /** The participant's values for the audit log, without personal data. */
    static Map<String, @Nullable Object> auditValues(ClusterParticipant participant) {
        Map<String, @Nullable Object> told = facts(participant);
        told.remove("contact");
        return told;
    }

    private static Map<String, @Nullable Object> facts(ClusterParticipant participant) {
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("name", participant.name());
        facts.put("kind", name(participant.kind()));
        facts.put("chainLink", name(participant.chainLink()));
        facts.put("size", name(participant.size()));
        facts.put("anchor", participant.anchor());
        facts.put("municipality", participant.municipality());
        facts.put("contact", participant.contact());
        facts.put("whyKey", participant.whyKey());
        return facts;
    }

    Map<Commitment, UUID> commitments(UUID initiative) {
        Map<Commitment, UUID> found = new LinkedHashMap<>();
        jdbc.sql("""
                        SELECT c.id, a.name AS actor, c.kind, c.description, c.hours_per_month, c.amount, c.currency, c.signatory, c.until
                        FROM actor_commitment c JOIN actor a ON a.id = c.actor
                        WHERE c.initiative = ? AND NOT c.dropped ORDER BY lower(a.name), c.position
                        """).param(initiative).query(row -> {
            found.put(COMMITMENT.mapRow(row, 0), row.getObject("id", UUID.class));
        });
        return found;
    }

    /** Adds a commitment and returns its id. */
    UUID add(UUID initiative, UUID participant, Commitment commitment) {
        UUID id = UUID.randomUUID();
        jdbc.sql("""
                        INSERT INTO actor_commitment
                          (id, initiative, actor, kind, description, hours_per_month, amount, currency, signatory, until)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(id)
                .param(initiative)
                .param(participant)
                .param(commitment.kind().name())
                .param(commitment.description())
                .param(commitment.hoursPerMonth())
                .param(commitment.amount())
                .param(commitment.currency())
                .param(commitment.signatory())
                .param(commitment.until())
                .update();
        return id;
    }

    void dropCommitment(UUID id) {
        jdbc.sql("UPDATE actor_commitment SET dropped = true WHERE id = ?")
                .param(id)
                .update();
    }

    private static @Nullable String name(@Nullable Enum<?> constant) {
        return constant == null ? null : constant.name();
    }
}
