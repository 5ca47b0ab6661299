package org.hito.organisation.enrolment;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.organisation.OrganisationAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Declares the record type of firms' enrolments in initiatives, with the reasons for admitting or declining them. */
@Component
class EnrolmentRecords implements RecordDeclaration {

    private static final String ENROLMENT = "enrolment";
    private static final String LINK = "chainLink";
    private static final List<String> DECIDED = List.of("decidedBy", "decidedAt");
    private static final List<String> IDENTITY = List.of("primaryInitiative", "fit");
    private static final String REQUESTED = "requestedAt";

    /** The enrolment's status after each audit event; empty while the firm does not participate yet. */
    private static final Map<String, Optional<EnrolmentStatus>> STANDS = Map.ofEntries(
            Map.entry(OrganisationAuditEvents.ENROLMENT_REQUESTED, Optional.empty()),
            Map.entry(OrganisationAuditEvents.FIRM_ELIGIBLE, Optional.empty()),
            Map.entry(OrganisationAuditEvents.FIRM_NOT_ELIGIBLE, Optional.empty()),
            Map.entry(OrganisationAuditEvents.FIRM_INCOMPLETE, Optional.empty()),
            Map.entry(OrganisationAuditEvents.FIRM_ADMITTED, Optional.of(EnrolmentStatus.ENROLLED)),
            Map.entry(OrganisationAuditEvents.FIRM_KEPT, Optional.of(EnrolmentStatus.ENROLLED)),
            Map.entry(OrganisationAuditEvents.FIRM_ENROLLED, Optional.of(EnrolmentStatus.ENROLLED)),
            Map.entry(OrganisationAuditEvents.FIRM_TO_DECIDE, Optional.of(EnrolmentStatus.TO_DECIDE)),
            Map.entry(OrganisationAuditEvents.FIRM_LEFT, Optional.of(EnrolmentStatus.LEFT)),
            Map.entry(OrganisationAuditEvents.FIRM_LEFT_CLOSED, Optional.of(EnrolmentStatus.LEFT)),
            Map.entry(OrganisationAuditEvents.ENROLMENT_DECLINED, Optional.of(EnrolmentStatus.DECLINED)),
            Map.entry(OrganisationAuditEvents.ENROLMENT_DROPPED, Optional.of(EnrolmentStatus.DROPPED)));

    /** The events of a person's decision on the firm, or of its leaving with a closed initiative. */
    static final Set<String> ENDED = Set.of(
            OrganisationAuditEvents.FIRM_KEPT,
            OrganisationAuditEvents.FIRM_ENROLLED,
            OrganisationAuditEvents.FIRM_LEFT,
            OrganisationAuditEvents.FIRM_LEFT_CLOSED,
            OrganisationAuditEvents.ENROLMENT_DECLINED,
            OrganisationAuditEvents.ENROLMENT_DROPPED);

    /** The events of a verdict of the rules. */
    private static final Set<String> JUDGED = Set.of(
            OrganisationAuditEvents.FIRM_ELIGIBLE,
            OrganisationAuditEvents.FIRM_NOT_ELIGIBLE,
            OrganisationAuditEvents.FIRM_ADMITTED,
            OrganisationAuditEvents.FIRM_INCOMPLETE,
            OrganisationAuditEvents.FIRM_TO_DECIDE);

    private final AuditedRows rows;
    private final JdbcClient jdbc;

    EnrolmentRecords(AuditedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("enrolment", "enrolment")
                .liveTable(LiveTable.of(
                                "enrolments",
                                "enrolment it JOIN organisation o ON o.id = it.organisation AND "
                                        + EnrolmentTable.notSuperseded("it"),
                                "/initiatives/{it.initiative}/enrolments")
                        .initiative("it.initiative")
                        .organisation("it.organisation")
                        .code("chainLink", "it.chain_link", "ChainLink")
                        .code("status", "it.status", "status", EnrolmentStatus.values())
                        .time("requestedAt", "it.requested_at")
                        .time("decidedAt", "it.decided_at")
                        .code("size", "o.size", "FirmSize")
                        .text("municipality", "o.municipality"))
                .readableBy(READERS)
                .notSearchable("It has no name; the search finds the firm, whose page lists its enrolments")
                .events(
                        OrganisationAuditEvents.ENROLMENT_DECLINED,
                        OrganisationAuditEvents.ENROLMENT_DROPPED,
                        OrganisationAuditEvents.ENROLMENT_REQUESTED,
                        OrganisationAuditEvents.FIRM_ADMITTED,
                        OrganisationAuditEvents.FIRM_ELIGIBLE,
                        OrganisationAuditEvents.FIRM_ENROLLED,
                        OrganisationAuditEvents.FIRM_INCOMPLETE,
                        OrganisationAuditEvents.FIRM_KEPT,
                        OrganisationAuditEvents.FIRM_LEFT_CLOSED,
                        OrganisationAuditEvents.FIRM_LEFT,
                        OrganisationAuditEvents.FIRM_NOT_ELIGIBLE,
                        OrganisationAuditEvents.FIRM_TO_DECIDE,
                        OrganisationAuditEvents.IDENTITY_DECLARED)
                .with(enrolmentEvents())
                .processes(READERS, "firm-enrolment")
                .ownedBy("initiative")
                .referencesOrganisation("organisation")
                .page("/enrolments/{id}")
                .listedOn("/initiatives/{id}/enrolments")
                .titledByNameOf("organisation", "organisation")
                .shownOn(PageContent.initiative("/initiatives/{id}/enrolments", "enrolment"))
                .shownOn(PageContent.initiative("/initiatives/{id}/actors", "enrolment"))
                .shownOn(organisationsOn("/initiatives/{id}/enrolments"))
                .shownOn(organisationsOn("/initiatives/{id}/actors"))
                .comparedBy(this::comparisons));
    }

    private static PageContent organisationsOn(String path) {
        return PageContent.known(path, """
                SELECT '/actors/' || organisation FROM enrolment WHERE initiative = :id
                UNION SELECT '/actors/' || organisation FROM actor WHERE initiative = :id
                """, "organisation");
    }

    private static PublishedEvents enrolmentEvents() {
        return PublishedEvents.of("enrolment", "/enrolments/{enrolment}", "enrolment")
                .on("admitted", OrganisationAuditEvents.FIRM_ADMITTED, OrganisationAuditEvents.FIRM_ENROLLED)
                .on("ended", OrganisationAuditEvents.FIRM_LEFT, OrganisationAuditEvents.FIRM_LEFT_CLOSED)
                .visibleToTeam();
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                ENROLMENT,
                                STANDS.keySet(),
                                List.of(ENROLMENT),
                                List.of(STATUS),
                                Match.COPY,
                                of(
                                        "CASE WHEN status NOT IN ('REQUESTED', 'INCOMPLETE', 'NOT_ELIGIBLE') THEN status END AS status"),
                                (event, value) -> STANDS.getOrDefault(event, Optional.empty())
                                        .map(Enum::name)
                                        .orElse(null))
                        .since(STATUS),
                new Comparison(
                                ENROLMENT,
                                STANDS.keySet(),
                                List.of(ENROLMENT),
                                List.of(EnrolmentFirmAuditReader.FIRM),
                                Match.LAST,
                                of(EnrolmentFirmAuditReader.FIRM),
                                new EnrolmentFirmAuditReader(jdbc))
                        .since(EnrolmentFirmAuditReader.FIRM)
                        .alwaysEntered(),
                new Comparison(
                                ENROLMENT,
                                Set.of(OrganisationAuditEvents.ENROLMENT_REQUESTED),
                                List.of(ENROLMENT),
                                List.of(AUTHOR),
                                Match.COPY,
                                of("requested_by AS actor"))
                        .since(AUTHOR),
                // Naming a firm in a form needs no reason.
                new Comparison(
                                ENROLMENT,
                                Set.of(OrganisationAuditEvents.ENROLMENT_REQUESTED),
                                List.of(ENROLMENT),
                                List.of("why"),
                                Match.COPY,
                                of("why"),
                                Reading::unlessErased)
                        .since("why")
                        .alwaysEntered(),
                new Comparison(
                                ENROLMENT,
                                JUDGED,
                                List.of(ENROLMENT),
                                List.of(EnrolmentAuditWriter.BY),
                                Match.COPY,
                                of("requested_by AS \"" + EnrolmentAuditWriter.BY + "\"", " WHERE NOT proposed"))
                        .since(EnrolmentAuditWriter.BY),
                new Comparison(
                                ENROLMENT,
                                JUDGED,
                                List.of(ENROLMENT),
                                List.of("reasons"),
                                Match.COPY,
                                of("to_jsonb(reasons) AS \"reasons:json\""))
                        .since("reasons"),
                new Comparison(
                                ENROLMENT,
                                ENDED,
                                List.of(ENROLMENT),
                                DECIDED,
                                Match.COPY,
                                of("decided_by AS \"decidedBy\", decided_at AS \"decidedAt\""))
                        .since(DECIDED.toArray(String[]::new)),
                // Without a chain link, the rules use one from the directory, which is not stored in the enrolment.
                links(" WHERE chain_link IS NOT NULL", new Links()),
                links(" WHERE chain_link IS NULL", (event, link) -> link == null ? null : known(link)),
                new Comparison(
                                ENROLMENT,
                                Set.of(OrganisationAuditEvents.IDENTITY_DECLARED),
                                List.of(ENROLMENT),
                                IDENTITY,
                                Match.COPY,
                                of("primary_initiative AS \"primaryInitiative\", fit"),
                                new Identities())
                        .since(IDENTITY.toArray(String[]::new))
                        .alwaysEntered(),
                new Comparison(
                                ENROLMENT,
                                Set.of(
                                        OrganisationAuditEvents.ENROLMENT_REQUESTED,
                                        OrganisationAuditEvents.FIRM_ADMITTED,
                                        OrganisationAuditEvents.FIRM_INCOMPLETE,
                                        OrganisationAuditEvents.FIRM_TO_DECIDE,
                                        OrganisationAuditEvents.FIRM_NOT_ELIGIBLE),
                                List.of(ENROLMENT),
                                List.of(REQUESTED),
                                Match.COPY,
                                of("requested_at AS \"requestedAt\""))
                        .since(REQUESTED),
                new Comparison(
                                ENROLMENT,
                                ENDED,
                                List.of(ENROLMENT),
                                List.of("grounds"),
                                Match.COPY,
                                of("grounds"),
                                (event, grounds) -> ErasureTerms.areMarkedIn(grounds) ? UNTOLD : grounds)
                        .since("grounds")
                        .alwaysEntered());
    }

    private Comparison links(String which, Reading reading) {
        return new Comparison(
                        ENROLMENT,
                        STANDS.keySet(),
                        List.of(ENROLMENT),
                        List.of(LINK),
                        Match.COPY,
                        of("chain_link AS \"" + LINK + "\"", which),
                        reading)
                .since(LINK);
    }

    private static @Nullable Object known(Object link) {
        return link.equals("null") || link.equals("") ? null : link;
    }

    /** Earlier versions logged the chain link only among the rules' inputs. */
    private static final class Links implements Reading {

        private static final String INPUTS = "inputs";

        @Override
        public @Nullable Object of(String event, @Nullable Object logged) {
            if (logged instanceof Map<?, ?> inputs) {
                Object link = inputs.get(LINK);
                return link == null ? UNTOLD : known(link);
            }
            return logged == null ? null : known(logged);
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return data.containsKey(field) ? field : INPUTS;
        }
    }

    /** Merged firms declare their primary identity without an enrolment that stores it. */
    private static final class Identities implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object logged) {
            return Reading.unlessErased(event, logged);
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return data.get("fit") == null ? "" : field;
        }
    }

    private Rows of(String value) {
        return of(value, "");
    }

    private Rows of(String value, String which) {
        return rows.of(
                "/initiatives/{id}/enrolments",
                "initiative",
                "SELECT id AS enrolment, initiative, " + value + " FROM enrolment" + which);
    }
}
