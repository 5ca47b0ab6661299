package org.hito.project.assessment;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.ledger.ProjectExpenses;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.Project;
import org.springframework.stereotype.Component;

/** Reads what a project's current gate would be decided on now. The caller checks access. */
@Component
public class GateBasisReader {

    private final Assessments assessments;
    private final Contributions contributions;
    private final Spendings spendings;
    private final ProjectExpenses expenses;
    private final CommunityCalendar calendar;

    GateBasisReader(
            Assessments assessments,
            Contributions contributions,
            Spendings spendings,
            ProjectExpenses expenses,
            CommunityCalendar calendar) {
        this.assessments = assessments;
        this.contributions = contributions;
        this.spendings = spendings;
        this.expenses = expenses;
        this.calendar = calendar;
    }

    public GateBasis of(Project project) {
        return new GateBasis(
                facts(project),
                assessments
                        .latest(project.id())
                        .filter(it -> it.content().gate() == project.gate())
                        .orElse(null));
    }

    private GateFacts facts(Project project) {
        List<Contribution> pledges = contributions.ofProject(project.id());
        Map<String, BigDecimal> pledged = byCurrency(pledges, Contribution::pledged);
        BigDecimal spent = spendings.total(project.id());
        return new GateFacts(
                project.budget().total(),
                pledged.getOrDefault(Spendings.CURRENCY, BigDecimal.ZERO),
                byCurrency(pledges, Contribution::received).getOrDefault(Spendings.CURRENCY, BigDecimal.ZERO),
                project.budget().released(),
                spent,
                spent.signum() == 0
                        ? BigDecimal.ZERO
                        : expenses.cash(project.id()).unfunded(),
                pledged.entrySet().stream()
                        .filter(it -> !it.getKey().equals(Spendings.CURRENCY))
                        .map(it -> it.getValue().toPlainString() + " " + it.getKey())
                        .toList(),
                GateFacts.DeliverableCounts.of(project.deliverables(), calendar.today()),
                project.results().stream()
                        .map(it -> new GateFacts.Result(it.indicator(), it.baseline(), it.target(), it.measured()))
                        .toList());
    }

    private static Map<String, BigDecimal> byCurrency(
            List<Contribution> pledges, Function<Contribution, BigDecimal> amount) {
        return pledges.stream()
                .collect(Collectors.toMap(Contribution::currency, amount, BigDecimal::add, TreeMap::new));
    }
}
