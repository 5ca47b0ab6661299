package org.hito.onboarding.past;

import static org.hito.onboarding.past.HistoricalSheetColumn.choice;
import static org.hito.onboarding.past.HistoricalSheetColumn.date;
import static org.hito.onboarding.past.HistoricalSheetColumn.number;
import static org.hito.onboarding.past.HistoricalSheetColumn.text;

import java.util.List;
import java.util.Locale;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.InKind;
import org.hito.operation.plan.StrategicAxis;
import org.hito.project.register.Intervention;
import org.hito.project.register.ProjectKind;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.Frequency;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.ResultArea;
import org.hito.results.indicator.ResultLevel;
import org.hito.spreadsheet.mapping.Message;

/**
 * The workbook sheets from which an existing initiative's historical data are imported. A sheet's name is the message
 * {@code PastSheet.<NAME>}, and a column's heading is {@code past.<key>.<column>}. Both have synonyms under {@code .also}.
 */
public enum PastSheet {
    PROJECTS(
            text("name", 160).asRequired(),
            choice("stage", ReachedStage.class).asRequired(),
            choice("kind", ProjectKind.class).asRequired(),
            choice("intervention", Intervention.class).asRequired(),
            date("start").asRequired(),
            number("budget").asRequired(),
            number("released"),
            date("decidedOn"),
            text("decidedBy", 200),
            text("minutes", 200),
            text("summary", 2000),
            text("targetPublic", 1000),
            text("bottleneck", 1000),
            text("deliverable", 200),
            text("owner", 160),
            date("end"),
            number("progress")),
    INDICATORS(
            text("name", 200).asRequired(),
            text("unit", 60).asRequired(),
            choice("direction", Direction.class).asRequired(),
            choice("frequency", Frequency.class).asRequired(),
            choice("area", ResultArea.class).asRequired(),
            choice("subject", IndicatorSubject.class).asRequired(),
            choice("level", ResultLevel.class).asRequired(),
            text("source", 200),
            number("baseline"),
            date("baselineDate"),
            number("target"),
            date("targetDate")),
    TARGETS(
            text("indicator", 300).asRequired(),
            number("value").asRequired(),
            date("by").asRequired(),
            text("unit", 60)),
    MEASUREMENTS(
            text("indicator", 300).asRequired(),
            date("day").asRequired(),
            number("value").asRequired(),
            text("unit", 60),
            text("source", 200)),
    PLANS(
            text("year", 10).asRequired(),
            date("approvedOn"),
            text("approvedBy", 200),
            text("goal", 1000),
            choice("axis", StrategicAxis.class).asRequired(),
            text("action", 300).asRequired(),
            text("deliverable", 300),
            text("owner", 160).asRequired(),
            date("start").asRequired(),
            date("end").asRequired(),
            number("money"),
            text("indicator", 200),
            choice("status", ActionState.class),
            number("progress")),
    PLEDGES(
            text("contributor", 160).asRequired(),
            choice("source", ContributionSource.class).asRequired(),
            number("amount").asRequired(),
            text("currency", 30),
            date("pledgedOn").asRequired(),
            date("due"),
            text("purpose", 200),
            text("project", 160),
            choice("inKind", InKind.class),
            text("signed", 30));

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list of records
    private final List<HistoricalSheetColumn> columns;

    PastSheet(HistoricalSheetColumn... columns) {
        this.columns = List.of(columns);
    }

    /** The key of its target in answers, such as {@code sheet.2:projects}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    public List<HistoricalSheetColumn> columns() {
        return columns;
    }

    HistoricalSheetColumn column(String key) {
        return columns.stream().filter(it -> it.key().equals(key)).findFirst().orElseThrow();
    }

    public Message label(HistoricalSheetColumn column) {
        return Message.of("past." + key() + "." + column.key());
    }
}
