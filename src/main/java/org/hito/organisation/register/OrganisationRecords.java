package org.hito.organisation.register;

import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.ErasureTerms;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.MergedOrganisationIds;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.organisation.OrganisationAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Declares the record types of organisations, both in the directory and as participants of an initiative. */
@Component
class OrganisationRecords implements RecordDeclaration {

    private static final String ORGANISATION = "organisation";
    private static final String MERGED = "merged";
    private static final String NAME = "name";
    private static final String FACTS = "facts";

    private final AuditedRows rows;
    private final JdbcClient jdbc;
    private final Organisations organisations;

    OrganisationRecords(AuditedRows rows, JdbcClient jdbc, Organisations organisations) {
        this.rows = rows;
        this.jdbc = jdbc;
        this.organisations = organisations;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.of("organisation", "organisation")
                        .notCompared(
                                "the primary initiative of a firm, and former names",
                                "They only affect counts and the search.")
                        .liveTable(OrganisationLiveTable.of(organisations))
                        .searchable(Searchable.of(
                                        "organisation",
                                        "(SELECT * FROM organisation WHERE merged_into IS NULL) it",
                                        "it.name",
                                        "/actors/{it.id}")
                                .matching("it.name || ' ' || coalesce(it.tax_id, '')")
                                .withoutInitiative()
                                .noting("'NIT ' || it.tax_id")
                                .visibleIf(scope -> String.valueOf(organisations.mayRead())))
                        .parts("organisation_identity")
                        .events(
                                OrganisationAuditEvents.ORGANISATION_CHANGED,
                                OrganisationAuditEvents.ORGANISATION_REGISTERED,
                                OrganisationAuditEvents.REGISTER_EXPORTED,
                                Organisations.AMENDABLE.corrected(),
                                Organisations.AMENDABLE.annulled())
                        .with(new Aspect.Amended(Organisations.AMENDABLE))
                        .with(organisationEvents())
                        .keepsOrganisation("merged_into", "organisation_identity.organisation")
                        .page("/actors/{id}")
                        .titledBy("name")
                        .linkedBy("organisation", 170, organisations::get)
                        .comparedBy(this::comparisons),
                RecordType.of("actor", "actor")
                        .comparedAs("organisation")
                        .notCompared(
                                "an initiative's description of an actor",
                                "Its entries hold only the changes. The name and the register are compared.")
                        .readableBy(READERS)
                        .notSearchable("NameSearch adds participants to the results from ParticipantSearch")
                        .events(
                                SharedAuditEvents.ACTOR_CHANGED,
                                SharedAuditEvents.ACTOR_IDENTIFIED,
                                SharedAuditEvents.ORGANISATION_RENAMED)
                        .ownedBy("initiative")
                        .referencesOrganisation("organisation")
                        .listedOn("/initiatives/{id}/actors"));
    }

    private PublishedEvents organisationEvents() {
        return PublishedEvents.of("organisation", "/actors/{organisation}", "organisation", "merged")
                .on("registered", OrganisationAuditEvents.ORGANISATION_REGISTERED)
                .on("changed", OrganisationAuditEvents.ORGANISATION_CHANGED)
                .on("merged", OrganisationAuditEvents.ORGANISATIONS_MERGED)
                .on("annulled", Organisations.AMENDABLE.annulled())
                .visibleIf(scope -> String.valueOf(organisations.mayRead()));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                ORGANISATION,
                                Set.of(
                                        OrganisationAuditEvents.ORGANISATION_REGISTERED,
                                        OrganisationAuditEvents.ORGANISATION_CHANGED,
                                        OrganisationAuditEvents.ORGANISATIONS_MERGED),
                                List.of(ORGANISATION),
                                List.of(NAME, FACTS),
                                Match.COPY,
                                rows.of("/actors/{id}", ORGANISATION, """
                                        SELECT id AS organisation, name, jsonb_build_object('taxId', tax_id, 'kind', kind, 'size', size,
                                          'chainLinks', to_jsonb(chain_links), 'anchor', anchor, 'constituted', constituted,
                                          'municipality', municipality) AS "facts:json"
                                        FROM organisation
                                        """),
                                new DirectoryReading())
                        .since(NAME, FACTS)
                        .alwaysEntered(),
                new Comparison(
                                ORGANISATION,
                                Set.of(OrganisationAuditEvents.ORGANISATIONS_MERGED),
                                List.of(MERGED),
                                List.of(ORGANISATION),
                                Match.COPY,
                                rows.of(
                                        "/actors/{id}",
                                        MERGED,
                                        "SELECT id AS merged, merged_into AS organisation FROM organisation"),
                                new MergedOrganisationIds(jdbc))
                        .since(ORGANISATION)
                        .alwaysEntered(),
                new Comparison(
                                ORGANISATION,
                                Set.of(
                                        SharedAuditEvents.ACTOR_IDENTIFIED,
                                        OrganisationAuditEvents.COMMITMENT_RECORDED,
                                        SharedAuditEvents.ORGANISATION_RENAMED,
                                        OrganisationAuditEvents.MERGED,
                                        OrganisationAuditEvents.LEFT_OUT),
                                List.of(ORGANISATION),
                                List.of(NAME),
                                Match.COPY,
                                rows.of(
                                        "/initiatives/{id}/actors",
                                        "initiative",
                                        "SELECT initiative, organisation, name FROM actor"),
                                new ParticipantNameReading())
                        .since(NAME));
    }

    /** The audit entry of a merge contains both names. */
    private static final class DirectoryReading implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object logged) {
            if (ErasureTerms.areMarkedIn(logged)) {
                return UNTOLD;
            }
            if (logged instanceof Map<?, ?> facts) {
                Map<Object, @Nullable Object> otherFacts = new LinkedHashMap<>(facts);
                otherFacts.remove(NAME);
                return otherFacts;
            }
            return logged;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return field.equals(NAME) && event.equals(OrganisationAuditEvents.ORGANISATIONS_MERGED)
                    ? "survivor"
                    : field;
        }
    }

    /** After a merge, an initiative may keep another name than the directory. Earlier versions did not log that name. */
    private static final class ParticipantNameReading implements Reading {

        private static final Set<String> UNKNOWN_AFTER =
                Set.of(OrganisationAuditEvents.MERGED, OrganisationAuditEvents.LEFT_OUT);

        @Override
        public @Nullable Object of(String event, @Nullable Object name) {
            return name == null && UNKNOWN_AFTER.contains(event) ? UNTOLD : Reading.unlessErased(event, name);
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return event.equals(OrganisationAuditEvents.LEFT_OUT)
                    ? ""
                    : event.equals(OrganisationAuditEvents.MERGED) ? "called" : field;
        }
    }
}
