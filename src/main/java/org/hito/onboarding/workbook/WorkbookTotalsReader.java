package org.hito.onboarding.workbook;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.annulment.batch.ImportItem;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.ledger.Spendings;
import org.hito.finance.totals.CurrencyTotals;
import org.hito.finance.totals.FundingPeriods;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.springframework.stereotype.Component;

/** Reads the totals for the preview of a workbook import, from the same sources as the initiative's own pages. */
@Component
class WorkbookTotalsReader {

    private final InitiativeHealth health;
    private final FundingPeriods periods;
    private final Contributions contributions;
    private final Projects projects;
    private final Spendings spendings;

    WorkbookTotalsReader(
            InitiativeHealth health,
            FundingPeriods periods,
            Contributions contributions,
            Projects projects,
            Spendings spendings) {
        this.health = health;
        this.periods = periods;
        this.contributions = contributions;
        this.projects = projects;
        this.spendings = spendings;
    }

    WorkbookTotals read(UUID initiative, List<ImportItem> items) {
        Map<String, Long> counts = items.stream()
                .collect(Collectors.groupingBy(ImportItem::type, LinkedHashMap::new, Collectors.counting()));
        return new WorkbookTotals(
                counts.entrySet().stream()
                        .map(it -> new WorkbookTotals.RecordCount(it.getKey(), it.getValue()))
                        .toList(),
                health.of(initiative),
                years(initiative),
                funders(initiative),
                projects(initiative));
    }

    private List<WorkbookTotals.YearTotal> years(UUID initiative) {
        return periods.of(initiative, null).years().stream()
                .flatMap(year -> periods.of(initiative, year).totals().stream().map(it -> total(year, it)))
                .filter(it ->
                        Stream.of(it.pledged(), it.received(), it.spent()).anyMatch(amount -> amount.signum() != 0))
                .toList();
    }

    private static WorkbookTotals.YearTotal total(int year, CurrencyTotals it) {
        return new WorkbookTotals.YearTotal(
                year,
                it.currency(),
                it.operating().promised().add(it.projects().promised()),
                it.operating().received().add(it.projects().received()),
                it.operating().spent().add(it.projects().spent()));
    }

    private List<WorkbookTotals.FunderTotal> funders(UUID initiative) {
        Map<List<Object>, WorkbookTotals.FunderTotal> totals = new LinkedHashMap<>();
        for (Contribution it : contributions.of(initiative)) {
            totals.merge(
                    List.of(it.organisation(), it.currency()),
                    new WorkbookTotals.FunderTotal(it.contributor(), it.currency(), it.pledged(), it.received()),
                    (first, next) -> new WorkbookTotals.FunderTotal(
                            first.name(),
                            first.currency(),
                            first.pledged().add(next.pledged()),
                            first.received().add(next.received())));
        }
        return List.copyOf(totals.values());
    }

    private List<WorkbookTotals.ProjectTotal> projects(UUID initiative) {
        return projects.all(projects.names(initiative).keySet()).stream()
                .sorted(Comparator.comparing(Project::reference))
                .map(it -> new WorkbookTotals.ProjectTotal(
                        it.name(), it.stage(), it.budget().total(), it.budget().released(), spendings.total(it.id())))
                .toList();
    }
}
