package org.hito.project.money;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionBalances;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.ledger.ProjectExpenses;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.register.ProjectFilter;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.ProjectSummary;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the contributions and projects of an initiative that have money left to spend. */
@Component
class ExpenseSources {

    static final String CONTRIBUTION = "contribution:";
    static final String PROJECT = "project:";

    /**
     * @param key one of the two prefixes, followed by the record's id
     * @param ended whether its project has ended
     * @param project null unless the project's releases limit it
     */
    record Source(
            String key,
            String label,
            String currency,
            boolean ended,
            @Nullable UUID project) {}

    private final Contributions contributions;
    private final ProjectList projects;
    private final Amounts amounts;
    private final MessageSource messages;
    private final ContributionBalances contributionBalances;
    private final ProjectExpenses expenses;
    private final EndedProjects ended;
    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;

    ExpenseSources(
            Contributions contributions,
            ProjectList projects,
            Amounts amounts,
            MessageSource messages,
            ContributionBalances contributionBalances,
            ProjectExpenses expenses,
            EndedProjects ended,
            JdbcClient jdbc,
            CommunityCalendar calendar) {
        this.contributions = contributions;
        this.projects = projects;
        this.amounts = amounts;
        this.messages = messages;
        this.contributionBalances = contributionBalances;
        this.expenses = expenses;
        this.ended = ended;
        this.jdbc = jdbc;
        this.calendar = calendar;
    }

    /** Operating funds first, then each active project with the contributions that are reserved for it. The director also gets the ended projects that still hold cash. */
    List<Source> of(UUID initiative) {
        List<Contribution> unspent = contributions.of(initiative).stream()
                .filter(it -> it.unspent().signum() > 0)
                .toList();
        ContributionBalances.Sheet sheet = contributionBalances.of(unspent);
        List<Source> sources = new ArrayList<>();
        unspent.stream().filter(it -> it.project() == null).forEach(it -> sources.add(source(it, sheet, it.purpose())));
        Set<UUID> settling = unspent.stream()
                .filter(it -> it.ended() && it.cash() && sheet.of(it).left().signum() > 0)
                .flatMap(it -> Stream.ofNullable(it.project()))
                .collect(Collectors.toSet());
        boolean withEnded = !settling.isEmpty() && ended.maySettle(initiative);
        ProjectFilter filter = new ProjectFilter(initiative, null, withEnded ? null : ProjectStatus.ACTIVE, null);
        PageOf.all(after -> projects.page(filter, after, PageLimit.MAX))
                .filter(it -> it.status() == ProjectStatus.ACTIVE || settling.contains(it.id()))
                .forEach(project -> {
                    if (project.budget().left().signum() > 0) {
                        sources.add(source(project));
                    }
                    unspent.stream()
                            .filter(it -> project.id().equals(it.project()))
                            .forEach(it -> sources.add(source(it, sheet, project.name())));
                });
        return sources;
    }

    private Source source(Contribution contribution, ContributionBalances.Sheet sheet, String purpose) {
        String key = contribution.cash() ? "quick.expense.contribution" : "quick.expense.in-kind";
        String balance = amounts.of(sheet.of(contribution).left(), contribution.currency());
        return new Source(
                CONTRIBUTION + contribution.id(),
                text(key, contribution.contributor(), balance, purpose),
                contribution.currency(),
                contribution.ended(),
                contribution.cash() ? contribution.project() : null);
    }

    private Source source(ProjectSummary project) {
        String released = amounts.of(project.budget().left(), ProjectFunding.CURRENCY);
        String balance = amounts.of(expenses.cash(project.id()).balance(), ProjectFunding.CURRENCY);
        return new Source(
                PROJECT + project.id(),
                text("quick.expense.project", project.name(), balance, released),
                ProjectFunding.CURRENCY,
                project.status() != ProjectStatus.ACTIVE,
                project.id());
    }

    /** The keys of those whose expense may need a reason: the project has ended, or {@link ReleasedMoney#inParts}. */
    List<String> withReason(List<Source> sources) {
        UUID[] ids =
                sources.stream().flatMap(it -> Stream.ofNullable(it.project())).toArray(UUID[]::new);
        List<UUID> inParts = ids.length == 0
                ? List.of()
                : jdbc.sql("""
                        SELECT project FROM project_part WHERE project = ANY (?)
                        GROUP BY project HAVING count(DISTINCT CAST(released_at AT TIME ZONE ? AS date)) > 1
                        """)
                        .param(ids)
                        .param(calendar.zone().getId())
                        .query((row, _) -> row.getObject(1, UUID.class))
                        .list();
        return sources.stream()
                .filter(it -> it.ended() || (it.project() != null && inParts.contains(it.project())))
                .map(Source::key)
                .toList();
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
