package org.hito.firms.service;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.FormOption;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.Ids;
import org.hito.platform.colombia.TaxId;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Supplies the choice of firms in the form that records a delivered service. The list stays short however many firms
 * exist; any other firm is found by id or tax id.
 */
@Component
class DeliveryFirmOptions {

    static final int OFFERED = 25;

    /** Apart from the initiative's own firms, only the first few by name in each rank can make the list. */
    private static final String LIKELY = """
            WITH served AS MATERIALIZED (SELECT unnest(CAST((SELECT :served) AS uuid[])) AS id),
            own AS MATERIALIZED (
              SELECT organisation AS id FROM actor_standing WHERE initiative = :initiative AND standing IN ('PARTICIPANT', 'TO_DECIDE')),
            firm AS NOT MATERIALIZED (
              SELECT id, name, name_key, id IN (SELECT id FROM served) AS served,
                constituted IS NOT TRUE OR municipality IS NULL OR chain_links = '{}' AS unknown
              FROM organisation_view WHERE kind = 'FIRM' AND merged_into IS NULL)
            SELECT id, name FROM (
              SELECT * FROM firm WHERE id IN (SELECT id FROM own)
              UNION (SELECT * FROM firm WHERE NOT served AND NOT unknown ORDER BY name_key, id LIMIT %1$d)
              UNION (SELECT * FROM firm WHERE NOT served ORDER BY name_key, id LIMIT %1$d)
              UNION (SELECT * FROM firm WHERE NOT unknown ORDER BY name_key, id LIMIT %1$d)
              UNION (SELECT * FROM firm ORDER BY name_key, id LIMIT %1$d)) first
            ORDER BY served, NOT EXISTS (SELECT 1 FROM own WHERE own.id = first.id), unknown, name_key, id LIMIT %1$d
            """.formatted(OFFERED);

    private final JdbcClient jdbc;
    private final Participation participation;
    private final MessageSource messages;

    DeliveryFirmOptions(JdbcClient jdbc, Participation participation, MessageSource messages) {
        this.jdbc = jdbc;
        this.participation = participation;
        this.messages = messages;
    }

    /** Lists the eligible firms first, and marks the others as not eligible. */
    List<FormOption> offered(ClusterService service, Collection<UUID> served) {
        List<FormOption> firms = likely(service.initiative(), served);
        Set<UUID> outside =
                outside(service, firms.stream().map(DeliveryFirmOptions::id).toList());
        return Stream.concat(
                        firms.stream().filter(it -> !outside.contains(id(it))),
                        firms.stream().filter(it -> outside.contains(id(it))).map(this::markAsNonParticipant))
                .toList();
    }

    /** Returns the firms that may not receive this free service because they do not take part in the initiative. */
    Set<UUID> outside(ClusterService service, Collection<UUID> firms) {
        return service.free() ? participation.outside(service.initiative(), firms) : Set.of();
    }

    private static UUID id(FormOption firm) {
        return UUID.fromString(firm.value());
    }

    private FormOption markAsNonParticipant(FormOption firm) {
        return new FormOption(
                firm.value(),
                messages.getMessage("delivery.outside", new Object[] {firm.label()}, LocaleContextHolder.getLocale()));
    }

    /** Ranks firms: first those not recently served, then those of the initiative, then those with enough data, then by name. */
    List<FormOption> likely(UUID initiative, Collection<UUID> served) {
        return jdbc.sql(LIKELY)
                .param("served", served.toArray(UUID[]::new))
                .param("initiative", initiative)
                .query((row, n) -> new FormOption(row.getString(1), row.getString(2)))
                .list();
    }

    /** @param typed id or tax id */
    Optional<FormOption> named(String typed) {
        return jdbc.sql("""
                        SELECT o.id, o.name FROM organisation_view named JOIN organisation_view o ON o.id = coalesce(named.merged_into, named.id)
                        WHERE o.kind = 'FIRM' AND (o.id = :id::uuid OR named.tax_id = :taxId::text)
                        ORDER BY named.merged_into IS NOT NULL LIMIT 1
                        """)
                .param("id", Ids.find(typed).orElse(null))
                .param(
                        "taxId",
                        TaxId.read(typed)
                                .filter(TaxId.Typed::hasValidCheckDigit)
                                .map(it -> it.taxId().digits())
                                .orElse(null))
                .query((row, n) -> new FormOption(row.getString(1), row.getString(2)))
                .optional();
    }
}
