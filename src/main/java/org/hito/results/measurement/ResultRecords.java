package org.hito.results.measurement;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.Amendable;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.ErasureTerms;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.EntryLinks;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Indicators;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Declares the record types for indicators and their baselines, targets and measurements. */
@Component
class ResultRecords implements RecordDeclaration {

    private static final String INDICATOR = "indicator";
    private static final String ID = "id";

    private static final String ALL_TARGETS = "allTargets";
    private static final String PROPOSED_TARGETS = "proposedTargets";
    private static final String ASKED_AT = "askedAt";
    private static final String SOURCE = "source";

    /** The audit events that give an indicator a new baseline. */
    private static final Set<String> BEGUN = Set.of(
            ResultAuditEvents.INDICATOR_DEFINED,
            ResultAuditEvents.BASELINE_FROZEN,
            ResultAuditEvents.BASELINE_CHANGE_ADOPTED);

    private static final List<String> DEFINED =
            List.of("subject", "area", "level", "direction", "frequency", "valuesFrom", "definedAt");

    private static final String MEASUREMENT = "measurement";

    private static final String FILES = """
            SELECT i.id, i.initiative, m.evidence AS files FROM results_indicator i JOIN results_measurement m ON m.indicator = i.id
            """;

    private final AuditedRows rows;
    private final Indicators indicatorList;

    ResultRecords(AuditedRows rows, Indicators indicatorList) {
        this.rows = rows;
        this.indicatorList = indicatorList;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("indicator", "results_indicator")
                .notCompared(
                        "values of single firms",
                        "They are confidential and never logged. The measurement is compared.")
                .liveTable(MeasurementLiveTable.of())
                .liveTable(TargetLiveTable.of())
                .searchable(Searchable.of("indicator", "results_indicator it", "it.name", "/indicators/{it.id}")
                        .noting("it.unit"))
                .parts("results_measurement", "results_firm_value")
                .readableBy(READERS)
                .events(
                        ResultAuditEvents.BASELINE_CHANGE_ADOPTED,
                        ResultAuditEvents.BASELINE_CHANGE_ASKED,
                        ResultAuditEvents.BASELINE_CHANGE_REFUSED,
                        ResultAuditEvents.BASELINE_FROZEN,
                        ResultAuditEvents.EVALUATION_DESIGN_CHANGED,
                        ResultAuditEvents.EVALUATION_DESIGNED,
                        ResultAuditEvents.FIRMS_MEASURED,
                        ResultAuditEvents.BASELINE_CHANGE_RECALLED,
                        ResultAuditEvents.INDICATOR_ANNULMENT_ASKED,
                        ResultAuditEvents.INDICATOR_CHANGE_ADOPTED,
                        ResultAuditEvents.INDICATOR_CHANGE_NOT_APPLIED,
                        ResultAuditEvents.INDICATOR_CHANGE_RECALLED,
                        ResultAuditEvents.INDICATOR_CHANGE_REFUSED,
                        ResultAuditEvents.INDICATOR_CORRECTION_ASKED,
                        ResultAuditEvents.INDICATOR_DEFINED,
                        ResultAuditEvents.INDICATOR_REASSIGNED,
                        ResultAuditEvents.MEASURED,
                        SharedAuditEvents.RESULTS_MEASUREMENT_CORRECTED,
                        SharedAuditEvents.STARTING_POINT_FROZEN,
                        ResultAuditEvents.TARGETS_ADDED)
                .with(indicatorEvents(), measurementEvents())
                .amendable(INDICATOR, ResultAuditEvents.INDICATOR_CORRECTED, ResultAuditEvents.INDICATOR_ANNULLED)
                .amendable(new Amendable(
                        MEASUREMENT,
                        "results_measurement",
                        ResultAuditEvents.MEASUREMENT_AMENDED,
                        ResultAuditEvents.MEASUREMENT_ANNULLED))
                .processes(READERS, "indicator-measurement")
                .ownedBy("initiative")
                .referencesOrganisation("results_firm_value.organisation")
                .page("/indicators/{id}")
                .listedOn("/initiatives/{id}/results")
                .titledBy("name")
                .linkedBy(EntryLinks.idOrSubject("indicator", "results."), 100, indicatorList::visible)
                .files(PageFiles.of("/indicators/{id}", FILES))
                .evidence(FILES)
                .shownOn(PageContent.initiative("/initiatives/{id}/results", INDICATOR, MEASUREMENT))
                .comparedBy(this::comparisons));
    }

    private static PublishedEvents indicatorEvents() {
        return PublishedEvents.of("indicator", "/indicators/{indicator}", "indicator=id")
                .on("defined", ResultAuditEvents.INDICATOR_DEFINED);
    }

    private static PublishedEvents measurementEvents() {
        return PublishedEvents.of("indicator", "/indicators/{indicator}", "indicator=about", "measurement=id")
                .on("measured", ResultAuditEvents.MEASURED, SharedAuditEvents.RESULTS_MEASUREMENT_CORRECTED);
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                INDICATOR,
                                Set.of(ResultAuditEvents.INDICATOR_DEFINED, ResultAuditEvents.INDICATOR_REASSIGNED),
                                List.of(ID),
                                List.of(INDICATOR, "unit", "responsible"),
                                Match.LAST,
                                of("""
                                        SELECT id, id AS about, initiative, name AS indicator, unit, responsible FROM results_indicator
                                        """))
                        .since("responsible"),
                new Comparison(
                                INDICATOR,
                                Set.of(ResultAuditEvents.INDICATOR_DEFINED),
                                List.of(ID),
                                DEFINED,
                                Match.COPY,
                                of("""
                                        SELECT id, id AS about, initiative, subject, area, level, direction, frequency, source AS "valuesFrom",
                                          defined_at AS "definedAt"
                                        FROM results_indicator
                                        """),
                                Reading::unlessErased)
                        .since(DEFINED.toArray(String[]::new)),
                new Comparison(
                        INDICATOR,
                        Set.of(ResultAuditEvents.BASELINE_CHANGE_ASKED),
                        List.of(ID, "item"),
                        List.of("baseline", "day", "source", "grounds", AUTHOR),
                        Match.LAST,
                        of("""
                                SELECT i.id, i.id AS about, i.initiative, c.item, c.baseline, c.baseline_on AS day, c.baseline_source AS source,
                                  c.grounds, c.asked_by AS actor
                                FROM results_indicator i JOIN results_baseline_change c ON c.indicator = i.id
                                """),
                        Reading::unlessErased),
                new Comparison(
                                INDICATOR,
                                Set.of(ResultAuditEvents.BASELINE_CHANGE_ASKED),
                                List.of(ID, "item"),
                                List.of(PROPOSED_TARGETS, ASKED_AT),
                                Match.COPY,
                                of("""
                                        SELECT i.id, i.id AS about, i.initiative, c.item, c.targets AS "proposedTargets:json", c.asked_at AS "askedAt"
                                        FROM results_indicator i JOIN results_baseline_change c ON c.indicator = i.id
                                        """),
                                new Proposal())
                        .since(PROPOSED_TARGETS, ASKED_AT),
                // Each new decision of the council adds another entry.
                new Comparison(
                        INDICATOR,
                        Set.of(
                                ResultAuditEvents.BASELINE_CHANGE_ADOPTED,
                                ResultAuditEvents.BASELINE_CHANGE_REFUSED,
                                ResultAuditEvents.BASELINE_CHANGE_RECALLED),
                        List.of(ID),
                        List.of(STATUS, "baseline", "day"),
                        Match.SOME,
                        of("""
                                SELECT i.id, i.id AS about, i.initiative, c.status, c.baseline, c.baseline_on AS day
                                FROM results_indicator i JOIN results_baseline_change c ON c.indicator = i.id WHERE c.status <> 'PENDING'
                                """),
                        (event, value) -> !event.equals(value)
                                ? value
                                : event.equals(ResultAuditEvents.BASELINE_CHANGE_ADOPTED) ? "ADOPTED" : "REFUSED"),
                new Comparison(INDICATOR, BEGUN, List.of(ID), List.of("baseline", "day"), Match.LAST, of("""
                                SELECT i.id, i.id AS about, i.initiative, s.baseline, s.baseline_on AS day
                                FROM results_indicator i JOIN results_series s ON s.indicator = i.id
                                WHERE s.number = (SELECT max(l.number) FROM results_series l WHERE l.indicator = i.id)
                                """)),
                // Older adoption entries have no source; it is in the entry of the proposal.
                new Comparison(
                                INDICATOR,
                                BEGUN,
                                List.of(ID),
                                List.of(SOURCE),
                                Match.COPY,
                                of("""
                                        SELECT i.id, i.id AS about, i.initiative, s.baseline_source AS source
                                        FROM results_indicator i JOIN results_series s ON s.indicator = i.id
                                        WHERE s.number = (SELECT max(l.number) FROM results_series l WHERE l.indicator = i.id)
                                        """),
                                (event, source) ->
                                        source == null && event.equals(ResultAuditEvents.BASELINE_CHANGE_ADOPTED)
                                                        || ErasureTerms.areMarkedIn(source)
                                                ? UNTOLD
                                                : source)
                        .since(SOURCE),
                // Baselines that have been replaced.
                new Comparison(
                                INDICATOR,
                                BEGUN,
                                List.of(ID),
                                List.of("baseline", "day", SOURCE),
                                Match.SOME,
                                of("""
                                        SELECT i.id, i.id AS about, i.initiative, s.baseline, s.baseline_on AS day, s.baseline_source AS source
                                        FROM results_indicator i JOIN results_series s ON s.indicator = i.id
                                        WHERE s.number < (SELECT max(l.number) FROM results_series l WHERE l.indicator = i.id)
                                        """),
                                Reading::unlessErased)
                        .since(SOURCE),
                new Comparison(
                                INDICATOR,
                                Set.of(
                                        ResultAuditEvents.INDICATOR_DEFINED,
                                        ResultAuditEvents.TARGETS_ADDED,
                                        ResultAuditEvents.BASELINE_CHANGE_ADOPTED),
                                List.of(ID),
                                List.of(ALL_TARGETS),
                                Match.COPY,
                                of("""
                                        SELECT i.id, i.id AS about, i.initiative, (SELECT coalesce(jsonb_agg(
                                            jsonb_build_object('value', t.value, 'by', t.by_day) ORDER BY t.position), '[]')
                                          FROM results_target t WHERE t.indicator = i.id
                                            AND t.series = (SELECT max(l.number) FROM results_series l WHERE l.indicator = i.id)) AS "allTargets:json"
                                        FROM results_indicator i
                                        """))
                        .since(ALL_TARGETS),
                new Comparison(
                        "evaluation",
                        Set.of(ResultAuditEvents.EVALUATION_DESIGNED, ResultAuditEvents.EVALUATION_DESIGN_CHANGED),
                        List.of(),
                        List.of(AUTHOR),
                        Match.EACH,
                        rows.of(
                                "/initiatives/{id}/results/design",
                                "initiative",
                                "SELECT initiative, person AS actor FROM results_design ORDER BY initiative, version")),
                new Comparison(
                                MEASUREMENT,
                                Set.of(ResultAuditEvents.MEASURED, SharedAuditEvents.RESULTS_MEASUREMENT_CORRECTED),
                                List.of("about", ID),
                                List.of("value", "day", "source", "documents", AUTHOR),
                                Match.LAST,
                                of("""
                                        SELECT m.id, m.indicator AS about, i.initiative, m.value, m.on_day AS day, m.source, m.recorded_by AS actor,
                                          to_jsonb(m.evidence)::text AS "documents:json"
                                        FROM results_measurement m JOIN results_indicator i ON i.id = m.indicator
                                        """))
                        .since("documents"));
    }

    /** The targets of a proposal have a field of their own, so that a correction of the indicator's targets leaves them alone. */
    private static final class Proposal implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object value) {
            return value;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return field.equals(PROPOSED_TARGETS) ? ALL_TARGETS : field;
        }
    }

    private Rows of(String query) {
        return rows.of("/indicators/{id}", "about", query);
    }
}
