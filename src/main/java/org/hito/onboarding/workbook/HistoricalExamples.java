package org.hito.onboarding.workbook;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.contribution.ContributionSource;
import org.hito.onboarding.past.ActionState;
import org.hito.onboarding.past.PastSheet;
import org.hito.onboarding.past.ReachedStage;
import org.hito.operation.plan.StrategicAxis;
import org.hito.project.register.Intervention;
import org.hito.project.register.ProjectKind;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.Frequency;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.ResultArea;
import org.hito.results.indicator.ResultLevel;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Grid;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** The example row of each of the template's sheets of historical data. Such a row is never imported. */
@Component
class HistoricalExamples {

    private static final Message PROJECT = Message.of("past.example.project");
    private static final Message INDICATOR = Message.of("past.example.indicator");
    private static final Message ACTION = Message.of("past.example.action");
    private static final Message CONTRIBUTOR = Message.of("past.example.contributor");
    private static final Message BOARD = Message.of("past.example.board");
    private static final Message PURPOSE = Message.of("past.example.purpose");

    private final MessageSource texts;

    HistoricalExamples(MessageSource texts) {
        this.texts = texts;
    }

    /** The cells from the left. */
    List<String> row(PastSheet sheet) {
        return switch (sheet) {
            case PROJECTS ->
                cells(
                        PROJECT,
                        ReachedStage.FORMULATION,
                        ProjectKind.JOINT_PRODUCT,
                        Intervention.ASSOCIATIVE_GROUPS,
                        "2025-02-17",
                        "80000000",
                        "5000000",
                        "2025-03-20",
                        BOARD);
            case INDICATORS ->
                cells(
                        INDICATOR,
                        Message.of("past.example.unit"),
                        Direction.UP,
                        Frequency.QUARTERLY,
                        ResultArea.EXPORTS,
                        IndicatorSubject.CLUSTER,
                        ResultLevel.FINAL,
                        "DIAN",
                        "12",
                        "2024-12-31",
                        "20",
                        "2027-12-31");
            case TARGETS -> cells(INDICATOR, "30", "2030-12-31");
            case MEASUREMENTS -> cells(INDICATOR, "2025-12-31", "15");
            case PLANS ->
                cells(
                        "2025",
                        "2025-01-20",
                        BOARD,
                        "",
                        StrategicAxis.INTERNATIONALISATION,
                        ACTION,
                        "",
                        Message.of("past.example.owner"),
                        "2025-03-17",
                        "2025-10-31",
                        "25000000",
                        "",
                        ActionState.FINISHED);
            case PLEDGES ->
                cells(CONTRIBUTOR, ContributionSource.REGIONAL, "50000000", "COP", "2025-01-15", "2025-06-30", PURPOSE);
        };
    }

    List<String> ledgerRow() {
        return cells("2025-06-16", Message.of("EntrySide.INCOME"), "50000000", "COP", CONTRIBUTOR, PURPOSE);
    }

    /** Removes the rows that name an example's project, indicator, action or contributor, and have that example's figures. */
    Grid removeFrom(Grid grid) {
        Set<String> names = Stream.of(PROJECT, INDICATOR, ACTION, CONTRIBUTOR)
                .flatMap(it -> Vocabulary.words(texts, it.key()).stream())
                .collect(Collectors.toSet());
        Set<List<String>> figures = Stream.concat(Stream.of(PastSheet.values()).map(this::row), Stream.of(ledgerRow()))
                .map(HistoricalExamples::figures)
                .collect(Collectors.toSet());
        return new Grid(
                grid.name(),
                grid.hidden(),
                grid.rows().stream()
                        .filter(it -> Collections.disjoint(names, it.cells()) || !figures.contains(figures(it.cells())))
                        .toList(),
                grid.hiddenColumns(),
                grid.remarks());
    }

    /** Dates do not count, because saving a sheet as text may rewrite them. */
    private static List<String> figures(List<String> cells) {
        return cells.stream().filter(it -> it.matches("[0-9]+")).toList();
    }

    private List<String> cells(Object... values) {
        return Stream.of(values)
                .map(it -> it instanceof Enum<?> constant ? Message.of(constant) : it)
                .map(it -> it instanceof Message message ? message.in(texts) : it.toString())
                .toList();
    }
}
