package org.hito.firms.network;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.ErasureTerms;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.MergedOrganisationIds;
import org.hito.firms.FirmAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Detects tampering by comparing the stored networks of firms, with their members, rules and activities, with the audit
 * log.
 */
@Component
class NetworkComparisons {

    static final String KIND = "network";
    static final String MEMBERS = "networkMembers";
    static final String PRESENT = "networkFirms";

    private static final String ORGANISATION = "organisation";
    private static final String MEMBERSHIPS = """
            SELECT n.initiative, n.id AS network, n.name, (
              SELECT coalesce(json_agg(json_build_object(
                'organisation', m.organisation, 'since', m.since, 'until', m.until, 'grounds', m.grounds)), '[]')
              FROM business_network_member m WHERE m.network = n.id)::text AS "networkMembers:json"
            FROM business_network n
            """;
    private static final String EVENTS = """
            SELECT n.initiative, e.network, e.id AS event, e.kind, e.words, e.amount, e.day, e.person AS actor,
              to_json(e.evidence)::text AS "documents:json",
              (SELECT coalesce(json_agg(p.organisation), '[]') FROM business_network_presence p WHERE p.event = e.id)::text
                AS "networkFirms:json"
            FROM business_network_event e JOIN business_network n ON n.id = e.network
            """;

    private final AuditedRows rows;
    private final JdbcClient jdbc;

    NetworkComparisons(AuditedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    /** All memberships of a network as they are stored now, for its audit entry. */
    @Nullable
    Object members(UUID network) {
        return memberships().on("/networks/" + network).get(0).values().get(MEMBERS);
    }

    /** Earlier releases logged the names of members, which may have changed since, and not their ids. */
    List<AuditEntry> baseline() {
        return memberships().all().stream()
                .map(it -> AuditEntry.of(it.stream(), SharedAuditEvents.NETWORK_CARRIED_OVER)
                        .with(KIND, it.values().get(KIND))
                        .with("name", it.values().get("name"))
                        .with(MEMBERS, it.values().get(MEMBERS)))
                .toList();
    }

    List<Comparison> comparisons() {
        MergedOrganisationIds mergedOrganisationIds = new MergedOrganisationIds(jdbc);
        Reading reading =
                (event, value) -> isErased(value) ? Comparison.UNTOLD : afterMerges(value, mergedOrganisationIds);
        return List.of(
                compared(
                        Set.of(FirmAuditEvents.NETWORK_FOUNDED),
                        KIND,
                        List.of("name", "purpose", "day", Comparison.AUTHOR),
                        Match.LAST,
                        of("SELECT initiative, id AS network, name, purpose, founded_on AS day, person AS actor"
                                + " FROM business_network"),
                        reading),
                compared(
                        Set.of(FirmAuditEvents.NETWORK_FOUNDED, FirmAuditEvents.NETWORK_RULES_CHANGED),
                        KIND,
                        List.of("rules", "day"),
                        Match.EACH,
                        of("""
                                SELECT n.initiative, r.network, r.words AS rules, r.day
                                FROM business_network_rules r JOIN business_network n ON n.id = r.network
                                """),
                        reading),
                compared(
                        Set.of(FirmAuditEvents.NETWORK_FOUNDED, FirmAuditEvents.NETWORK_RULES_CHANGED),
                        KIND,
                        List.of("rules"),
                        Match.COPY,
                        of("""
                                SELECT n.initiative, n.id AS network, (SELECT r.words FROM business_network_rules r
                                  WHERE r.network = n.id ORDER BY r.version DESC LIMIT 1) AS rules
                                FROM business_network n
                                """),
                        reading),
                compared(
                        Set.of(
                                FirmAuditEvents.NETWORK_FOUNDED,
                                SharedAuditEvents.NETWORK_CARRIED_OVER,
                                FirmAuditEvents.NETWORK_JOINED,
                                FirmAuditEvents.NETWORK_LEFT),
                        KIND,
                        List.of(MEMBERS),
                        Match.COPY,
                        memberships(),
                        reading),
                compared(
                        Set.of(FirmAuditEvents.NETWORK_MET, FirmAuditEvents.NETWORK_ACTED),
                        "event",
                        List.of(KIND, "kind", "words", "amount", "day", Comparison.AUTHOR, PRESENT),
                        Match.LAST,
                        of(EVENTS),
                        reading),
                compared(
                        Set.of(FirmAuditEvents.NETWORK_MET, FirmAuditEvents.NETWORK_ACTED),
                        "event",
                        List.of("documents"),
                        Match.COPY,
                        of(EVENTS),
                        Reading::unlessErased));
    }

    /** Every release has logged each network, version of the rules and event, but with fewer fields. */
    private static Comparison compared(
            Set<String> events, String id, List<String> fields, Match match, Comparison.Rows stored, Reading reading) {
        return new Comparison(KIND, events, List.of(id), fields, match, stored, reading)
                .since(fields.toArray(String[]::new))
                .alwaysEntered();
    }

    private Comparison.Rows memberships() {
        return of(MEMBERSHIPS);
    }

    private Comparison.Rows of(String query) {
        return rows.of(
                "/networks/{id}",
                KIND,
                query,
                values -> Stream.of(MEMBERS, PRESENT)
                        .forEach(it ->
                                values.computeIfPresent(it, (field, firms) -> afterMerges(firms, (event, id) -> id))));
    }

    private static boolean isErased(@Nullable Object value) {
        return ErasureTerms.areMarkedIn(String.valueOf(value));
    }

    /** Sorts a list of firms or memberships, with each firm replaced by the one that it was merged into. */
    private static @Nullable Object afterMerges(@Nullable Object value, Reading survivors) {
        if (!(value instanceof List<?> firms)) {
            return value;
        }
        return firms.stream()
                .map(it -> it instanceof Map<?, ?> membership
                        ? membership(membership, survivors)
                        : String.valueOf(survivors.of("", it)))
                .sorted(Comparator.comparing(Object::toString))
                .toList();
    }

    private static Object membership(Map<?, ?> membership, Reading survivors) {
        Map<String, @Nullable Object> sorted = new TreeMap<>();
        membership.forEach((key, value) ->
                sorted.put(String.valueOf(key), ORGANISATION.equals(key) ? survivors.of("", value) : value));
        return sorted;
    }
}
