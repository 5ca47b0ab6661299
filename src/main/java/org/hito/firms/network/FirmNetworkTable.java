package org.hito.firms.network;

import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to networks of cooperating firms. Each is read with its members, rules, meetings and joint activities. */
@Component
class FirmNetworkTable {

    static final String INITIATIVE = "SELECT initiative FROM business_network WHERE id = :id";

    private static final Rows<FirmNetwork> ROW = Rows.of(FirmNetwork.class);

    /** Merged firms count as one member. */
    private static final String SELECT = """
            SELECT n.*,
              (SELECT coalesce(json_agg(m.told ORDER BY m.name, m.since), '[]') FROM (
                SELECT o.name, min(m.since) AS since, json_build_object('firm', json_build_object('id', o.id, 'name', o.name),
                  'since', min(m.since), 'until', m.until, 'grounds', max(m.grounds)) AS told
                FROM business_network_member m JOIN organisation_view o ON o.id = m.organisation
                WHERE m.network = n.id GROUP BY o.id, o.name, m.until) m) AS members,
              (SELECT json_agg(json_build_object('version', r.version, 'words', r.words, 'day', r.day, 'meeting', r.meeting)
                ORDER BY r.version DESC) FROM business_network_rules r WHERE r.network = n.id) AS rules,
              (SELECT coalesce(json_agg(json_build_object('id', e.id, 'kind', e.kind, 'day', e.day, 'words', e.words,
                'amount', e.amount, 'evidence', to_json(e.evidence), 'firms', (
                  SELECT coalesce(json_agg(json_build_object('id', o.id, 'name', o.name) ORDER BY o.name), '[]')
                  FROM organisation_view o WHERE o.id IN (SELECT organisation FROM business_network_presence WHERE event = e.id)))
                ORDER BY e.day DESC, e.at DESC), '[]') FROM business_network_event e WHERE e.network = n.id) AS events
            FROM business_network n
            """;

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;

    FirmNetworkTable(JdbcClient jdbc, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.locks = locks;
    }

    /** Newest first. */
    List<FirmNetwork> of(UUID initiative) {
        return jdbc.sql(SELECT + " WHERE n.initiative = ? ORDER BY n.at DESC, n.id")
                .param(initiative)
                .query(ROW)
                .list();
    }

    /** Returns the networks, in any initiative, to which a firm belongs or belonged. */
    List<FirmNetwork> ofFirm(UUID organisation) {
        return jdbc.sql(
                        SELECT
                                + " WHERE n.id IN (SELECT network FROM business_network_member WHERE organisation = ?) ORDER BY n.at DESC, n.id")
                .param(organisation)
                .query(ROW)
                .list();
    }

    Optional<FirmNetwork> find(UUID id) {
        return jdbc.sql(SELECT + " WHERE n.id = ?").param(id).query(ROW).optional();
    }

    /** Locks the network, so that its changes happen one at a time. */
    Optional<FirmNetwork> lock(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        return find(id);
    }

    /** Inserts the network with its members and its first rules. */
    void add(FirmNetwork it) {
        jdbc.sql("""
                        INSERT INTO business_network (id, initiative, name, purpose, founded_on, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.initiative())
                .param(it.name())
                .param(it.purpose())
                .param(it.foundedOn())
                .param(it.person())
                .param(Timestamp.from(it.at()))
                .update();
        it.members().forEach(member -> join(it.id(), member.firm().id(), member.since()));
        it.rules().forEach(rules -> addRules(it.id(), rules));
    }

    void join(UUID network, UUID firm, LocalDate since) {
        jdbc.sql("INSERT INTO business_network_member (network, organisation, since) VALUES (?, ?, ?)")
                .params(network, firm, since)
                .update();
    }

    void leave(UUID network, UUID firm, LocalDate until, @Nullable String grounds) {
        jdbc.sql("""
                        UPDATE business_network_member SET until = ?, grounds = ?
                        WHERE network = ? AND organisation = ? AND until IS NULL
                        """).param(until).param(grounds).param(network).param(firm).update();
    }

    void addRules(UUID network, FirmNetwork.Rules it) {
        jdbc.sql("INSERT INTO business_network_rules (network, version, words, day, meeting) VALUES (?, ?, ?, ?, ?)")
                .param(network)
                .param(it.version())
                .param(it.words())
                .param(it.day())
                .param(it.meeting())
                .update();
    }

    void detachRules(UUID network, UUID meeting) {
        jdbc.sql("UPDATE business_network_rules SET meeting = NULL WHERE network = ? AND meeting = ?")
                .params(network, meeting)
                .update();
    }

    void add(UUID network, FirmNetwork.Event it, UUID person, Timestamp at) {
        jdbc.sql("""
                        INSERT INTO business_network_event (id, network, kind, day, words, amount, evidence, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(network)
                .param(it.kind().name())
                .param(it.day())
                .param(it.words())
                .param(it.amount())
                .param(it.evidence().toArray(String[]::new))
                .param(person)
                .param(at)
                .update();
        for (Need.Firm firm : it.firms()) {
            jdbc.sql("INSERT INTO business_network_presence (event, organisation) VALUES (?, ?)")
                    .params(it.id(), firm.id())
                    .update();
        }
    }
}
