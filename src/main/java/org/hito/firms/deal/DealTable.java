package org.hito.firms.deal;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.firms.need.Contentment;
import org.hito.organisation.register.SurvivingOrganisationSql;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to deals, agreed contacts and feedback on firm events. A merged firm is resolved to the surviving one. */
@Component
class DealTable {

    private static final Rows<Deal> DEAL = Rows.of(Deal.class);
    private static final Rows<AgreedContact> CONTACT = Rows.of(AgreedContact.class);
    private static final Rows<Opinion> OPINION = Rows.of(Opinion.class);

    private static final String DEALS = """
            SELECT d.id, d.encounter, s.id AS seller_id, s.name AS seller_name, b.id AS buyer_id, coalesce(b.name, d.buyer_name) AS buyer_name,
              d.what, d.amount, d.currency, d.day, d.question IS NOT NULL AS by_firm, d.at,
              coalesce(d.initiative, e.initiative) AS initiative, coalesce(d.channel, 'EVENT') AS channel, e.name AS encounter_name
            FROM encounter_deal d LEFT JOIN LATERAL (SELECT initiative, name FROM encounter WHERE id = d.encounter OFFSET 0) e ON true
            """
            + SurvivingOrganisationSql.join("s", "d.seller") + "LEFT "
            + SurvivingOrganisationSql.join("b", "d.buyer");
    private static final String NEWEST = " ORDER BY d.day DESC, d.at DESC, d.id";

    private static final String CONTACTS = """
            SELECT c.id, f.id AS firm_id, f.name AS firm_name, b.id AS other_id, coalesce(b.name, c.other_name) AS other_name, c.agreed, c.at
            FROM encounter_contact c
            """
            + SurvivingOrganisationSql.join("f", "c.firm") + "LEFT "
            + SurvivingOrganisationSql.join("b", "c.other");

    private final JdbcClient jdbc;

    DealTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** A firm's rating of a firm event. */
    record Opinion(UUID firm, Contentment content, Instant at) {}

    /** Newest first, like the following queries. */
    List<Deal> of(UUID firmEventId) {
        return RequestCache.read(
                new Of(firmEventId),
                () -> jdbc.sql(DEALS + " WHERE d.encounter = ?" + NEWEST)
                        .param(firmEventId)
                        .query(DEAL)
                        .list());
    }

    private record Of(UUID encounter) {}

    List<Deal> ofInitiative(UUID initiative) {
        return jdbc.sql(DEALS
                        + " WHERE d.initiative = :id OR d.encounter = ANY (ARRAY(SELECT id FROM encounter WHERE initiative = :id))"
                        + NEWEST)
                .param("id", initiative)
                .query(DEAL)
                .list();
    }

    List<Deal> ofSeller(UUID firm) {
        return jdbc.sql(DEALS
                        + " WHERE s.id = :firm AND d.seller = ANY (ARRAY(SELECT id FROM organisation_view WHERE id = :firm OR merged_into = :firm))"
                        + NEWEST)
                .param("firm", firm)
                .query(DEAL)
                .list();
    }

    List<AgreedContact> contacts(UUID firmEventId) {
        return jdbc.sql(CONTACTS + " WHERE c.encounter = ? ORDER BY c.at, c.id")
                .param(firmEventId)
                .query(CONTACT)
                .list();
    }

    List<Opinion> opinions(UUID initiative) {
        return jdbc.sql("""
                        SELECT q.organisation AS firm, o.content, o.at FROM encounter_opinion o JOIN business_question q ON q.id = o.question
                        WHERE q.initiative = ?
                        """).param(initiative).query(OPINION).list();
    }

    /** @param question the follow-up question that the firm answered with this deal, or null */
    void add(Deal it, @Nullable UUID question, @Nullable UUID person) {
        Counterparty buyer = it.buyer();
        jdbc.sql("""
                        INSERT INTO encounter_deal (id, encounter, initiative, channel, seller, buyer, buyer_name, what, amount, currency, day, question, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.encounter())
                .param(it.encounter() == null ? it.initiative() : null)
                .param(storedChannel(it))
                .param(it.seller().id())
                .param(buyer == null ? null : buyer.id())
                .param(buyer == null ? null : buyer.name())
                .param(it.what())
                .param(it.amount())
                .param(it.currency())
                .param(it.day())
                .param(question)
                .param(person)
                .param(Timestamp.from(it.at()))
                .update();
    }

    void add(UUID firmEventId, AgreedContact it, UUID person) {
        jdbc.sql("""
                        INSERT INTO encounter_contact (id, encounter, firm, other, other_name, agreed, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(firmEventId)
                .param(it.firm().id())
                .param(it.other().id())
                .param(it.other().name())
                .param(it.agreed())
                .param(person)
                .param(Timestamp.from(it.at()))
                .update();
    }

    private static @Nullable String storedChannel(Deal it) {
        return it.encounter() == null ? it.channel().name() : null;
    }

    void correct(AgreedContact it) {
        jdbc.sql("UPDATE encounter_contact SET firm = ?, other = ?, other_name = ?, agreed = ? WHERE id = ?")
                .param(it.firm().id())
                .param(it.other().id())
                .param(it.other().name())
                .param(it.agreed())
                .param(it.id())
                .update();
    }

    void removeContact(UUID id) {
        jdbc.sql("DELETE FROM encounter_contact WHERE id = ?").param(id).update();
    }

    Optional<UUID> firmEventOfContact(UUID id) {
        return RequestCache.read(
                new FirmEventOf(id),
                () -> jdbc.sql("SELECT encounter FROM encounter_contact WHERE id = ?")
                        .param(id)
                        .query(UUID.class)
                        .optional());
    }

    private record FirmEventOf(UUID id) {}

    void opinion(UUID question, Contentment content, Instant at) {
        jdbc.sql("INSERT INTO encounter_opinion (question, content, at) VALUES (?, ?, ?) ON CONFLICT DO NOTHING")
                .params(question, content.name(), Timestamp.from(at))
                .update();
    }
}
