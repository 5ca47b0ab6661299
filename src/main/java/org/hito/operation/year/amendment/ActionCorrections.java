package org.hito.operation.year.amendment;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.annulment.DependentRecords;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.initiative.TeamAccess;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.action.ActionAccess;
import org.hito.operation.year.action.ActionLinks;
import org.hito.operation.year.action.PlannedAction;
import org.hito.operation.year.query.ApprovedPlans;
import org.hito.operation.year.query.VisibleYears;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.NameNormaliser;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.hito.register.StoredRow;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.node.ObjectNode;

/** Declares how an action of an approved plan is corrected, and when one that was added by mistake can be annulled. */
@Configuration(proxyBeanMethods = false)
class ActionCorrections {

    private static final String YEAR_PAGE =
            "/initiatives/{(SELECT initiative FROM operation_year WHERE id = it.year)}/years/{(SELECT y.year FROM operation_year y WHERE y.id = it.year)}";

    @Bean
    RowCorrections actionRegister(
            Registers registers,
            OperatingYearRepository years,
            VisibleYears visibleYears,
            TeamAccess team,
            ActionAccess access,
            ApprovedPlans plans,
            PlanEdits edits,
            ExpenseActions expenses,
            YearActions actions,
            ActionLinks links) {
        Function<StoredRow, OperatingYear> year = row -> years.get(row.id("year"));
        return registers
                .corrections(PlanActionAudit.AMENDABLE.name())
                .ownedBy("(SELECT initiative FROM operation_year WHERE id = it.year)")
                .titledBy("it.name")
                .shownOn(YEAR_PAGE + "#action-{it.id}")
                .listedOn(YEAR_PAGE)
                .readableBy(row -> {
                    team.requireVisible(row.initiative(), "problem.not-found");
                    return visibleYears.areReadable(row.initiative());
                })
                .writableBy(row -> access.permissionToChange(year.apply(row))
                        .unless(!row.text("dropped_on").isEmpty(), () -> new StateConflict("problem.action-dropped")))
                .lockedBy(row -> years.lock(row.id("year")))
                .form(
                        "add-action",
                        "name",
                        "axis",
                        "deliverable",
                        "owner",
                        "start=starts_on",
                        "end=ends_on",
                        "money",
                        "indicator",
                        "baseline")
                .checkedBy((row, answers) -> AddAction.endsBeforeStart(answers))
                .beforeSave((row, columns) -> {
                    OperatingYear planned = year.apply(row);
                    edits.checkCost(planned, cost(row.columns()), cost(columns));
                    List<LocalDate> dates = dates(columns);
                    if (!dates.equals(dates(row.columns()))) {
                        edits.checkDates(planned, columns.path("name").asString(""), dates.get(0), dates.get(1));
                    }
                })
                .parts("operation_action_link")
                .keptBy(row -> {
                    if (expenses.isNamed(row.id())) {
                        throw new DependentRecords("problem.action-has-expenses", List.of());
                    }
                    if (plans.of(year.apply(row)).covers(row.id())) {
                        throw new DependentRecords("problem.action-approved", List.of());
                    }
                })
                .beforeAnnul(row -> edits.release(year.apply(row), row.id()))
                .afterChange(row -> {
                    OperatingYear changed = year.apply(row);
                    edits.changed(changed);
                    // The link was given to the former owner.
                    actions.of(changed.id()).stream()
                            .filter(it -> it.id().equals(row.id())
                                    && !NameNormaliser.of(it.owner()).equals(NameNormaliser.of(row.text("owner"))))
                            .forEach(it -> links.withdrawIfAny(new PlannedAction(changed, it)));
                });
    }

    private static List<LocalDate> dates(ObjectNode columns) {
        return Stream.of("starts_on", "ends_on")
                .map(it -> LocalDate.parse(columns.path(it).asString()))
                .toList();
    }

    private static BigDecimal cost(ObjectNode columns) {
        return columns.path("money").asDecimal(BigDecimal.ZERO);
    }
}
