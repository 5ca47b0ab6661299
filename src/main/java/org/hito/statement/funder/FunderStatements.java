package org.hito.statement.funder;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.allocation.AvailableCashRule;
import org.hito.finance.statement.StatementAccount;
import org.hito.finance.statement.StatementDifferences;
import org.hito.finance.statement.StatementLedger;
import org.hito.finance.statement.StatementLedger.Pledge;
import org.hito.finance.statement.StatementQueries;
import org.hito.finance.statement.StatementScope;
import org.hito.finance.statement.StatementTotal;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.statement.funder.FunderStatement.FundedProject;
import org.hito.statement.funder.FunderStatement.Funder;
import org.hito.statement.funder.FunderStatement.Release;
import org.hito.statement.funder.FunderStatement.Trial;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Computes a funder's statement from the contributions that the current user may read. */
@Component
public class FunderStatements {

    /** The totals of a statement, by currency. */
    public record Totals(List<StatementTotal> cash, List<StatementTotal> inKind) {}

    private static final String NOT_FOUND = "problem.actor-not-found";
    private static final int MAX_CONTRIBUTIONS = 500;

    private final Funders funders;
    private final StatementQueries queries;
    private final InitiativeOutcomes outcomes;
    private final InitiativeAccess access;
    private final Projects projects;
    private final DateFormatter dateFormatter;
    private final StatementSources sources;
    private final StatementDifferences differences;
    private final CommunityCalendar calendar;

    FunderStatements(
            Funders funders,
            StatementQueries queries,
            InitiativeOutcomes outcomes,
            InitiativeAccess access,
            Projects projects,
            DateFormatter dateFormatter,
            StatementSources sources,
            StatementDifferences differences,
            CommunityCalendar calendar) {
        this.funders = funders;
        this.queries = queries;
        this.outcomes = outcomes;
        this.access = access;
        this.projects = projects;
        this.dateFormatter = dateFormatter;
        this.sources = sources;
        this.differences = differences;
        this.calendar = calendar;
    }

    public FunderStatement of(String organisation, StatementScope scope) {
        return of(funders.get(Ids.of(organisation, NOT_FOUND)), scope, null);
    }

    /** Returns the funder. The user must be a team member or an auditor. */
    public Funder funder(String organisation) {
        Funder funder = funders.get(Ids.of(organisation, NOT_FOUND));
        if (!funders.listedForUser()) {
            throw new NotFound(NOT_FOUND);
        }
        return funder;
    }

    /** @param number null unless the statement is being issued */
    public FunderStatement of(Funder funder, StatementScope scope, @Nullable Integer number) {
        validate(scope);
        List<Pledge> pledges = readablePledges(funder, scope);
        StatementLedger statementLedger = queries.ledger(pledges, ids(pledges, Pledge::project));
        List<StatementAccount> accounts = reported(statementLedger, pledges, scope);
        return new FunderStatement(
                funder,
                scope.from(),
                scope.to(),
                AvailableCashRule.NAME,
                totals(accounts, true),
                totals(accounts, false),
                accounts,
                fundedProjects(ids(accounts, StatementAccount::project), statementLedger, scope),
                outcomes.of(ids(accounts, StatementAccount::initiative), scope),
                sources.documents(accounts.stream().flatMap(FunderStatements::evidence)),
                differences.toReport(funder.id(), scope),
                trials(statementLedger.accounts(
                        pledges.stream().filter(Pledge::trial).toList(), scope)),
                number);
    }

    /**
     * The totals of several funders' statements for all time, in a fixed number of queries. A funder is left out if the
     * current user may read none of its contributions.
     *
     * @param initiative null for all that the user may read
     */
    public Map<UUID, Totals> totalsByFunder(List<UUID> funderIds, @Nullable UUID initiative) {
        StatementScope scope = new StatementScope(null, null, initiative, null);
        List<Pledge> pledges = queries.pledges(funderIds, scope, Integer.MAX_VALUE);
        StatementLedger ledger = queries.ledger(pledges, ids(pledges, Pledge::project));
        return pledges.stream()
                .collect(Collectors.groupingBy(
                        Pledge::organisation, Collectors.collectingAndThen(Collectors.toList(), own -> {
                            List<StatementAccount> accounts = reported(ledger, own, scope);
                            return new Totals(totals(accounts, true), totals(accounts, false));
                        })));
    }

    private static List<StatementAccount> reported(StatementLedger ledger, List<Pledge> pledges, StatementScope scope) {
        return ledger.accounts(pledges.stream().filter(it -> !it.trial()).toList(), scope);
    }

    private static List<StatementTotal> totals(List<StatementAccount> accounts, boolean cash) {
        return StatementLedger.totals(accounts.stream().filter(it -> (it.inKind() == null) == cash));
    }

    private List<Trial> trials(List<StatementAccount> accounts) {
        return accounts.stream().collect(Collectors.groupingBy(StatementAccount::initiative)).entrySet().stream()
                .map(it -> new Trial(
                        it.getKey(),
                        access.visible(it.getKey()).name(),
                        totals(it.getValue(), true),
                        totals(it.getValue(), false)))
                .sorted(Comparator.comparing(Trial::name))
                .toList();
    }

    private void validate(StatementScope scope) {
        if (scope.from() != null && scope.to() != null && scope.from().isAfter(scope.to())) {
            throw new BadInput(
                    "problem.days-backwards", dateFormatter.day(scope.from()), dateFormatter.day(scope.to()));
        }
        if (scope.initiative() != null) {
            access.visible(scope.initiative());
        }
    }

    private List<Pledge> readablePledges(Funder funder, StatementScope scope) {
        List<Pledge> pledges = queries.pledges(List.of(funder.id()), scope, MAX_CONTRIBUTIONS + 1);
        if (pledges.size() > MAX_CONTRIBUTIONS) {
            throw new BadInput("problem.statement-too-long", MAX_CONTRIBUTIONS);
        }
        if (pledges.isEmpty() && !funders.listedForUser()) {
            throw new NotFound(NOT_FOUND);
        }
        if (pledges.size() < scope.chosen().size()) {
            throw new NotFound("problem.contribution-not-found");
        }
        return pledges;
    }

    private List<FundedProject> fundedProjects(Set<UUID> ids, StatementLedger statementLedger, StatementScope scope) {
        if (ids.isEmpty()) {
            return List.of();
        }
        Map<UUID, List<Release>> releases = sources.releases(ids);
        return projects.all(ids).stream()
                .sorted(Comparator.comparing(Project::proposedAt))
                .map(project -> new FundedProject(
                        project.id(),
                        project.initiative(),
                        project.name(),
                        (int) project.partners().stream()
                                .filter(it -> it.kind() == ActorKind.FIRM)
                                .count(),
                        withEarlierRelease(project, releases.getOrDefault(project.id(), List.of()))
                                .filter(it -> scope.reaches(it.day()))
                                .toList(),
                        statementLedger.sharedExpenses(project.id(), scope),
                        statementLedger.unfunded(project.id(), scope)))
                .toList();
    }

    /** What was released before a project's import has no decision in Hito, and counts from the project's start. */
    private Stream<Release> withEarlierRelease(Project project, List<Release> decided) {
        BigDecimal amount =
                decided.stream().map(Release::amount).reduce(project.budget().released(), BigDecimal::subtract);
        return Stream.concat(
                Stream.ofNullable(project.earlier())
                        .filter(it -> amount.signum() > 0)
                        .map(it -> new Release(
                                0, it.gate(), calendar.dayOf(project.proposedAt()), NormalisedNumbers.number(amount))),
                decided.stream());
    }

    private static Stream<String> evidence(StatementAccount statementAccount) {
        return Stream.concat(
                statementAccount.evidence().stream(),
                statementAccount.lines().stream().flatMap(it -> it.entry().evidence().stream()));
    }

    private static <T> Set<UUID> ids(List<T> rows, Function<T, @Nullable UUID> id) {
        return rows.stream().map(id).filter(Objects::nonNull).collect(Collectors.toSet());
    }
}
