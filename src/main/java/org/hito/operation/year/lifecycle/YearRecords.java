package org.hito.operation.year.lifecycle;

import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.audit.Amendable;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.HistoryEntry;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.Baseline;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.EntryLinks.Link;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.SearchScope;
import org.hito.audit.record.Searchable;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.YearAuditWriter;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.planning.ImportedPlans;
import org.hito.platform.Ids;
import org.springframework.stereotype.Component;

/**
 * Declares how operating years and the actions of their annual plans are audited, checked for tampering, searched and
 * exported.
 */
@Component
public class YearRecords implements RecordDeclaration {

    static final String PERIODS = "reportingPeriods";

    private static final Pattern YEAR_PAGE = Pattern.compile("/initiatives/([^/]+)/years/\\d+(/actions/[^/]+)?");
    private static final String YEAR = "year";
    private static final String REPORTED = "quartersReported";

    /** The fields of a year's state, as {@link YearAuditWriter#withState} logs them. */
    private static final List<String> STANDING =
            List.of("goal", "lastOutcome", "councilRemarks", "approvedAt", "closedAt");

    /** Makes the comparisons forget a year that an import replaced, or whose import was annulled. Its number identifies it. */
    private static final Comparison.Amended REMOVALS = new Comparison.Amended(
            List.of(Amendable.annulledOnly(ImportedPlans.TYPE, "operation_year", OperationAuditEvents.YEAR_REMOVED)),
            (event, value) -> value);

    private final AuditedRows rows;
    private final PlanActionAudit actions;

    YearRecords(AuditedRows rows, PlanActionAudit actions) {
        this.rows = rows;
        this.actions = actions;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("operation-year", "operation_year")
                .notCompared(
                        "the goal of a year in planning, and the order of actions",
                        "The plan that is submitted to the council is compared.")
                .liveTable(LiveTable.of(
                                "annual-plans", "operation_year it", "/initiatives/{it.initiative}/years/{it.year}")
                        .visibleIf(scope -> seesYear(scope, "it.initiative"))
                        .initiative("it.initiative")
                        .integer("year", "it.year")
                        .code("status", "it.status", "operation.status", YearStatus.values())
                        .time("approvedAt", "it.approved_at")
                        .time("closedAt", "it.closed_at"))
                .liveTable(ActionLiveTable.of())
                .searchable(Searchable.of(
                                "action",
                                "operation_action it JOIN operation_year y ON y.id = it.year",
                                "it.name",
                                "/initiatives/{y.initiative}/years/{y.year}#actions-title")
                        .inInitiative("y.initiative")
                        .noting("it.owner")
                        .dated("it.ends_on")
                        .visibleIf(YearRecords::seesYear))
                .parts("operation_action")
                .amendable(PlanActionAudit.AMENDABLE)
                .readableBy(READERS)
                .events(
                        SharedAuditEvents.ACTION_CARRIED_OVER,
                        SharedAuditEvents.ACTION_PLANNED,
                        SharedAuditEvents.ACTION_REMOVED,
                        SharedAuditEvents.ACTION_REPORTED,
                        OperationAuditEvents.ACTION_ADDED,
                        OperationAuditEvents.ACTION_DID_NOT_WAIT,
                        OperationAuditEvents.ACTION_LINK_MADE,
                        OperationAuditEvents.ACTION_LINK_WITHDRAWN,
                        SharedAuditEvents.ACTION_MOVED,
                        OperationAuditEvents.ACTION_TOLD_BY_OWNER,
                        OperationAuditEvents.ACTION_TOLD,
                        OperationAuditEvents.YEAR_BEGUN,
                        OperationAuditEvents.YEAR_CLOSED,
                        OperationAuditEvents.YEAR_DECIDED,
                        OperationAuditEvents.YEAR_ENDED,
                        OperationAuditEvents.ACTION_DROPPED,
                        OperationAuditEvents.ACTION_RELEASED,
                        OperationAuditEvents.ACTION_HANDED_OVER,
                        OperationAuditEvents.YEAR_DISCARDED,
                        OperationAuditEvents.YEAR_AMENDED,
                        OperationAuditEvents.PLANNING_REMINDED,
                        OperationAuditEvents.YEAR_IMPORTED,
                        OperationAuditEvents.YEAR_REMOVED,
                        OperationAuditEvents.YEAR_PLAN_RECALLED,
                        OperationAuditEvents.YEAR_REPORT_RECALLED,
                        OperationAuditEvents.YEAR_PERIODS_CHANGED)
                .with(yearEvents())
                .processes(READERS, "operating-year")
                .otherLinks(YearRecords::links)
                .comparedBy(() ->
                        comparisons().stream().map(it -> it.amendedBy(REMOVALS)).toList())
                .comparedBy(actions::comparisons)
                .with(new Baseline(PlanActionAudit.KIND, actions::baseline))
                .shownOn(YearRecords::actionsOn));
    }

    /** The pages of one year and of its actions. */
    private static Optional<DisplayedRecords> actionsOn(String page) {
        Matcher year = YEAR_PAGE.matcher(page);
        return year.matches()
                ? Ids.find(year.group(1))
                        .map(it -> new DisplayedRecords(AuditStream.initiative(it), Set.of(PlanActionAudit.KIND)))
                : Optional.empty();
    }

    private static PublishedEvents yearEvents() {
        return PublishedEvents.of("year", "/initiatives/{initiative}/years/{year}", "year")
                .on("started", OperationAuditEvents.YEAR_BEGUN)
                .on("decided", OperationAuditEvents.YEAR_DECIDED)
                .on("closed", OperationAuditEvents.YEAR_CLOSED)
                .visibleToTeam();
    }

    /** The SQL condition that the user may read the year {@code y}. */
    public static String seesYear(SearchScope scope) {
        return seesYear(scope, "y.initiative");
    }

    private static String seesYear(SearchScope scope, String initiative) {
        return "%s AND (%s OR NOT %s)"
                .formatted(
                        scope.sees(initiative),
                        scope.worksIn(initiative),
                        ItemVisibilitySql.recusedFromLatest(initiative));
    }

    private static List<Link> links(HistoryEntry entry) {
        Object year = entry.data() == null ? null : entry.data().get(YEAR);
        return new AuditStream(entry.stream())
                .initiative()
                .filter(it -> year != null
                        && entry.event().startsWith("operation.year-")
                        && !entry.event().equals(OperationAuditEvents.YEAR_REMOVED))
                .map(it -> List.of(new Link("years", "/initiatives/" + it + "/years/" + year)))
                .orElse(List.of());
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                "operation-year",
                                Set.of(OperationAuditEvents.YEAR_BEGUN, OperationAuditEvents.YEAR_IMPORTED),
                                List.of(YEAR),
                                List.of(YEAR, "firstQuarter"),
                                Match.LAST,
                                years("SELECT initiative, year, first_quarter AS \"firstQuarter\" FROM operation_year"))
                        .since("firstQuarter"),
                new Comparison(
                                "operation-year",
                                Set.of(OperationAuditEvents.YEAR_IMPORTED),
                                List.of(YEAR),
                                List.of("decidedBy"),
                                Match.COPY,
                                years("SELECT initiative, year, approved_by AS \"decidedBy\" FROM operation_year"),
                                Reading::unlessErased)
                        .since("decidedBy"),
                // A year has quarters unless an entry says otherwise.
                new Comparison(
                        "operation-year",
                        Set.of(OperationAuditEvents.YEAR_PERIODS_CHANGED),
                        List.of(YEAR),
                        List.of(PERIODS),
                        Match.COPY,
                        years(
                                "SELECT initiative, year, nullif(periods, 4) AS \"reportingPeriods\" FROM operation_year"),
                        (event, value) -> "4".equals(String.valueOf(value)) ? null : value),
                // During planning, the goal comes from the form.
                new Comparison(
                                "operation-year",
                                Set.of(
                                        OperationAuditEvents.YEAR_BEGUN,
                                        OperationAuditEvents.YEAR_IMPORTED,
                                        OperationAuditEvents.YEAR_DISCARDED,
                                        OperationAuditEvents.YEAR_AMENDED,
                                        OperationAuditEvents.YEAR_DECIDED,
                                        OperationAuditEvents.YEAR_CLOSED,
                                        OperationAuditEvents.YEAR_ENDED),
                                List.of(YEAR),
                                STANDING,
                                Match.COPY,
                                years("""
                                        SELECT initiative, year, goal, outcome AS "lastOutcome", remarks AS "councilRemarks", approved_at AS "approvedAt",
                                          closed_at AS "closedAt"
                                        FROM operation_year WHERE status <> 'PLANNING'
                                        """),
                                Reading::unlessErased)
                        .since(STANDING.toArray(String[]::new)),
                // The status follows from these timestamps, so no entry repeats it.
                new Comparison(
                        "operation-year",
                        Set.of(OperationAuditEvents.YEAR_BEGUN, OperationAuditEvents.YEAR_IMPORTED),
                        List.of(YEAR),
                        List.of(STATUS),
                        Match.COPY,
                        years("""
                                SELECT initiative, year, CASE WHEN status <> CASE WHEN closed_at IS NOT NULL THEN 'CLOSED'
                                  WHEN approved_at IS NULL THEN 'PLANNING' WHEN status = 'REPORTED' THEN 'REPORTED' ELSE 'APPROVED' END
                                  THEN status END AS status FROM operation_year
                                """),
                        (event, value) -> null),
                // While the year is open, each report has its own entry.
                new Comparison(
                                "operation-year",
                                Set.of(
                                        OperationAuditEvents.YEAR_CLOSED,
                                        OperationAuditEvents.YEAR_ENDED,
                                        OperationAuditEvents.YEAR_IMPORTED,
                                        OperationAuditEvents.YEAR_DISCARDED),
                                List.of(YEAR),
                                List.of(REPORTED),
                                Match.COPY,
                                years("""
                                        SELECT initiative, year, reported AS "quartersReported" FROM operation_year WHERE status = 'CLOSED'
                                        """))
                        .since(REPORTED),
                // The open years are paused while their initiative is on hold.
                new Comparison(
                        "operation-year",
                        Set.of(SharedAuditEvents.INITIATIVE_HELD, SharedAuditEvents.INITIATIVE_RESUMED),
                        List.of(),
                        List.of(STATUS),
                        Match.COPY,
                        years("""
                                SELECT DISTINCT initiative, CASE WHEN rests THEN 'ON_HOLD' END AS status FROM operation_year WHERE status <> 'CLOSED' OR rests
                                """),
                        (event, value) -> event.equals(SharedAuditEvents.INITIATIVE_HELD) ? "ON_HOLD" : null));
    }

    private Rows years(String query) {
        return rows.of("/initiatives/{id}/years", "initiative", query);
    }
}
