package org.hito.onboarding.past;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.annulment.batch.ImportItem;
import org.hito.finance.ledger.Spendings;
import org.hito.initiative.InitiativeStatus;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.planning.ImportedPlans;
import org.hito.operation.year.planning.ImportedPlans.EarlierPlan;
import org.hito.platform.i18n.Amounts;
import org.hito.spreadsheet.mapping.Message;
import org.springframework.stereotype.Component;

/** Imports the annual plans sheet of an initiative's workbook, which has a row for each action. */
@Component
class PlanRowsRecorder {

    private static final Pattern YEAR = Pattern.compile("(19|2[.,]?0)\\d\\d");
    private static final int WHOLE = 100;

    private final ImportedPlans plans;
    private final Amounts amounts;

    PlanRowsRecorder(ImportedPlans plans, Amounts amounts) {
        this.plans = plans;
        this.amounts = amounts;
    }

    void record(HistoricalDataImportRun workbook) {
        SortedMap<Integer, List<HistoricalSheetRow>> years = new TreeMap<>(Comparator.reverseOrder());
        for (HistoricalSheetRow row : workbook.rows(PastSheet.PLANS)) {
            year(row, workbook)
                    .ifPresent(year ->
                            years.computeIfAbsent(year, it -> new ArrayList<>()).add(row));
        }
        UUID initiative = workbook.initiative().id();
        years.forEach((year, rows) -> {
            if (workbook.initiative().status() != InitiativeStatus.OPERATING) {
                rows.forEach(it -> it.fault("year", Message.of("past.problem.not-operating")));
            } else if (plans.exists(initiative, year)) {
                rows.forEach(it -> it.note("ALREADY_STORED", "year"));
            } else {
                read(year, rows)
                        .ifPresent(plan -> workbook.record(rows.get(0), () -> plans.add(initiative, plan))
                                .ifPresent(item -> added(plan, item, workbook)));
            }
        });
    }

    private static Optional<Integer> year(HistoricalSheetRow row, HistoricalDataImportRun workbook) {
        String written = row.text("year");
        int last = workbook.arrivedOn().getYear() + 1;
        Optional<Integer> year = Optional.of(written)
                .filter(YEAR.asMatchPredicate())
                .map(it -> Integer.valueOf(it.replaceAll("\\D", "")))
                .filter(it -> it <= last);
        return year.isPresent() ? year : row.fault("year", Message.of("past.problem.year", last));
    }

    /** Empty if any row has an error, because a plan is stored whole. */
    private static Optional<EarlierPlan> read(int year, List<HistoricalSheetRow> rows) {
        Optional<LocalDate> approvedOn =
                once(rows, "approvedOn", it -> it.beforeArrival("approvedOn", it.day("approvedOn")));
        Optional<String> approvedBy = once(rows, "approvedBy", it -> filled(it, "approvedBy"));
        Optional<String> goal = once(rows, "goal", it -> filled(it, "goal"));
        if (rows.stream().allMatch(HistoricalSheetRow::isValid)) {
            rows.get(0).needed("approvedOn", approvedOn);
            rows.get(0).needed("approvedBy", approvedBy);
        }
        List<YearAction> actions =
                rows.stream().flatMap(it -> action(it, year).stream()).toList();
        return actions.size() < rows.size()
                ? Optional.empty()
                : Optional.of(new EarlierPlan(
                        year, goal.orElse(null), approvedOn.orElseThrow(), approvedBy.orElseThrow(), actions));
    }

    /** A value of the whole plan. One row is enough, and the others must not contradict it. */
    private static <T> Optional<T> once(
            List<HistoricalSheetRow> rows, String key, Function<HistoricalSheetRow, Optional<T>> read) {
        Optional<T> first = Optional.empty();
        for (HistoricalSheetRow row : rows) {
            Optional<T> value = read.apply(row);
            if (first.isEmpty()) {
                first = value;
            } else if (value.isPresent() && !value.equals(first)) {
                row.fault(key, Message.of("past.problem.differs-in-year"));
            }
        }
        return first;
    }

    private static Optional<String> filled(HistoricalSheetRow row, String key) {
        return Optional.of(row.text(key)).filter(it -> !it.isEmpty());
    }

    private static Optional<YearAction> action(HistoricalSheetRow row, int year) {
        Optional<StrategicAxis> axis = row.choice("axis", StrategicAxis.class);
        String name = row.text("action");
        String deliverable = filled(row, "deliverable").orElse(name);
        String owner = row.text("owner");
        Optional<LocalDate> start = row.firstDay("start");
        Optional<LocalDate> end = row.day("end");
        BigDecimal money = row.amount("money", Spendings.CURRENCY).orElse(null);
        String indicator = filled(row, "indicator").orElse(null);
        int progress = progress(row);
        if (!row.isValid()) {
            return Optional.empty();
        }
        YearAction action = YearAction.planned(
                        axis.orElseThrow(),
                        name,
                        deliverable,
                        owner,
                        start.orElseThrow(),
                        end.orElseThrow(),
                        false,
                        money,
                        indicator)
                .progressed(progress, null);
        if (action.end().isBefore(action.start())) {
            return row.fault("end", Message.of("past.problem.before-start"));
        }
        return action.in(year)
                ? Optional.of(action)
                : row.fault("start", Message.of("past.problem.outside-year", year));
    }

    /** Either column is enough, except that an action under way needs its percentage. */
    private static int progress(HistoricalSheetRow row) {
        Optional<ActionState> state = row.choice("status", ActionState.class);
        Optional<Integer> percent = row.percent("progress");
        int progress = state.filter(ActionState.UNDER_WAY::equals).isPresent()
                ? row.needed("progress", percent).orElse(0)
                : percent.orElse(state.filter(ActionState.FINISHED::equals).isPresent() ? WHOLE : 0);
        boolean contradicts = state.filter(it -> (it == ActionState.FINISHED) != (progress == WHOLE)
                        || (it == ActionState.NOT_STARTED && progress > 0))
                .isPresent();
        if (contradicts) {
            row.fault("progress", Message.of("past.problem.status-and-progress"));
        }
        return progress;
    }

    private void added(EarlierPlan plan, ImportItem item, HistoricalDataImportRun workbook) {
        BigDecimal budget = plan.actions().stream()
                .flatMap(it -> Stream.ofNullable(it.money()))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        workbook.add(List.of(item));
        workbook.decided(
                "past.decision.plan",
                plan.year(),
                plan.approvedBy(),
                plan.approvedOn(),
                plan.actions().size(),
                plan.actions().stream().filter(YearAction::done).count(),
                amounts.of(budget, Spendings.CURRENCY));
    }
}
