package org.hito.dashboard;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.item.ItemTitles;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** What addresses name by an id and histories do not: by its title, or by whose it is. Only auditors read of all of them. */
@Component
class ThingNames {

    private static final String DELIVERY =
            """
            SELECT d.id, s.name || ' · ' || o.name FROM service_delivery d JOIN cluster_service s ON s.id = d.service
              JOIN organisation o ON o.id = d.organisation WHERE d.id = ANY (:ids)""";

    /** By the first word of their address. */
    static final Map<String, String> BY_PLACE = Map.ofEntries(
            Map.entry("actor-imports", "SELECT id, file_name FROM actor_import WHERE id = ANY (:ids)"),
            Map.entry("agreed-contacts", ofEncounter("encounter_contact")),
            Map.entry("anchors", ofFirm("business_anchor")),
            Map.entry("charges", DELIVERY),
            Map.entry(
                    "commitments",
                    "SELECT c.id, a.name FROM actor_commitment c JOIN actor a ON a.id = c.actor WHERE c.id = ANY (:ids)"),
            Map.entry("communities", "SELECT id, address FROM publication_neighbour WHERE id = ANY (:ids)"),
            Map.entry("conditions", "SELECT id, text FROM council_condition WHERE id = ANY (:ids)"),
            Map.entry("contacts", ofFirm("actor_contact")),
            Map.entry("contributions", ofFirm("contribution")),
            Map.entry("deals", ofEncounter("encounter_deal")),
            Map.entry("documents", "SELECT id, name FROM document WHERE id = ANY (:ids)"),
            Map.entry("encounters", "SELECT id, name FROM encounter WHERE id = ANY (:ids)"),
            Map.entry("enrolments", ofFirm("enrolment")),
            Map.entry("findings", "SELECT id, title FROM finding WHERE id = ANY (:ids)"),
            Map.entry("groups", "SELECT id, theme FROM project_group WHERE id = ANY (:ids)"),
            Map.entry("indicators", "SELECT id, name FROM results_indicator WHERE id = ANY (:ids)"),
            Map.entry("invitation-lists", "SELECT id, file_name FROM invitation_list WHERE id = ANY (:ids)"),
            Map.entry("items", "SELECT id, title FROM council_item WHERE id = ANY (:ids)"),
            Map.entry("mail-queue", "SELECT id, subject FROM notification_mail WHERE id = ANY (:ids)"),
            Map.entry("minutes", ofBody("council_minutes")),
            Map.entry("needs", ofFirm("business_need")),
            Map.entry("networks", "SELECT id, name FROM business_network WHERE id = ANY (:ids)"),
            Map.entry("newcomers", "SELECT id, name FROM newcomer WHERE id = ANY (:ids)"),
            Map.entry("opinions", "SELECT id, title FROM council_opinion_request WHERE id = ANY (:ids)"),
            Map.entry(
                    "questions",
                    "SELECT q.id, i.title FROM council_question q JOIN council_item i ON i.id = q.item WHERE q.id = ANY (:ids)"),
            Map.entry("representations", "SELECT id, topic FROM operation_representation WHERE id = ANY (:ids)"),
            Map.entry("service-deliveries", DELIVERY),
            Map.entry("service-overrides", ofFirm("service_override")),
            Map.entry("services", "SELECT id, name FROM cluster_service WHERE id = ANY (:ids)"),
            Map.entry("sessions", ofBody("council_session")));

    private static final String ALL = BY_PLACE.values().stream().distinct().collect(Collectors.joining("\nUNION ALL "));

    private final JdbcClient jdbc;
    private final ItemTitles titles;

    ThingNames(JdbcClient jdbc, ItemTitles titles) {
        this.jdbc = jdbc;
        this.titles = titles;
    }

    Map<UUID, String> of(Collection<UUID> ids) {
        Map<UUID, String> names = new HashMap<>();
        if (!ids.isEmpty()) {
            jdbc.sql("SELECT * FROM (" + ALL + ") it (id, name) WHERE name <> ''")
                    .param("ids", ids.toArray(UUID[]::new))
                    .query(row -> {
                        names.put(row.getObject(1, UUID.class), titles.say(row.getString(2)));
                    });
        }
        return names;
    }

    private static String ofFirm(String table) {
        return "SELECT t.id, o.name FROM %s t JOIN organisation o ON o.id = t.organisation WHERE t.id = ANY (:ids)"
                .formatted(table);
    }

    private static String ofEncounter(String table) {
        return "SELECT t.id, e.name FROM %s t JOIN encounter e ON e.id = t.encounter WHERE t.id = ANY (:ids)"
                .formatted(table);
    }

    private static String ofBody(String table) {
        return "SELECT t.id, b.name FROM %s t JOIN council_body b ON b.id = t.body WHERE t.id = ANY (:ids)"
                .formatted(table);
    }
}
