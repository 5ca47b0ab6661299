package org.hito.project.money;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.record.SearchScope;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.FundedProjects;
import org.hito.finance.ledger.Movement;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.project.assessment.Assessments;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectRepository;
import org.hito.project.register.Projects;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.Answers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives the finance module a project's rules for the contributions that fund it, such as spending only money that its
 * stage reviews have released.
 */
@Component
class ProjectContributionRules implements FundedProjects {

    private final Projects projects;
    private final ProjectRepository repository;
    private final Contributions contributions;
    private final Assessments assessments;
    private final ReleasedMoney money;
    private final CommunityCalendar calendar;
    private final NoMoneyToFirms noMoneyToFirms;
    private final ExpenseRules rules;
    private final ProjectAccess access;
    private final FormCommands commands;
    private final LeftoverCash leftoverCash;
    private final EndedProjects ended;
    private final UnvaluedExpenses unvalued;

    ProjectContributionRules(
            Projects projects,
            ProjectRepository repository,
            Contributions contributions,
            Assessments assessments,
            ReleasedMoney money,
            CommunityCalendar calendar,
            NoMoneyToFirms noMoneyToFirms,
            ExpenseRules rules,
            ProjectAccess access,
            FormCommands commands,
            LeftoverCash leftoverCash,
            EndedProjects ended,
            UnvaluedExpenses unvalued) {
        this.projects = projects;
        this.repository = repository;
        this.contributions = contributions;
        this.assessments = assessments;
        this.money = money;
        this.calendar = calendar;
        this.noMoneyToFirms = noMoneyToFirms;
        this.rules = rules;
        this.access = access;
        this.commands = commands;
        this.leftoverCash = leftoverCash;
        this.ended = ended;
        this.unvalued = unvalued;
    }

    @Override
    public Map<UUID, String> of(UUID initiative) {
        return projects.names(initiative);
    }

    @Override
    public Map<UUID, String> open(UUID initiative) {
        Map<UUID, String> open = new HashMap<>(of(initiative));
        open.keySet().retainAll(projects.running(initiative));
        return open;
    }

    @Override
    public Map<UUID, String> references(UUID initiative) {
        return of(initiative).keySet().stream()
                .map(projects::get)
                .collect(Collectors.toMap(Project::id, Project::reference));
    }

    @Override
    public UUID recordExpense(UUID project, ObjectNode answers) {
        return commands.submit(RecordSpending.class, project, answers).id();
    }

    @Override
    public boolean exists(UUID project) {
        return RequestCache.read(new Known(project), () -> repository.existsById(project));
    }

    private record Known(UUID project) {}

    @Override
    public void lock(UUID project) {
        projects.locked(project);
    }

    @Override
    public Permission mayPledge(UUID id) {
        Project project = projects.get(id);
        return Permission.granted().unless(!project.running(), () -> FundsFrozen.of(project));
    }

    @Override
    public Permission mayMoveMoney(UUID id) {
        Optional<String> frozen = frozen(id).filter(it -> ended.isFrozenForUser(projects.get(id)));
        return Permission.granted().unless(frozen.isPresent(), () -> new FundsFrozen(frozen.orElseThrow()));
    }

    @Override
    public Permission maySpend(Contribution of) {
        return of.project() != null && of.cash()
                ? money.permission(projects.get(Objects.requireNonNull(of.project())))
                : Permission.granted();
    }

    @Override
    public Optional<String> frozen(UUID id) {
        Project project = projects.get(id);
        return project.frozen()
                ? Optional.of("problem.contribution-frozen." + FundsFrozen.why(project))
                : Optional.empty();
    }

    @Override
    public Optional<LocalDate> fundedSince(UUID project) {
        return projects.get(project).budget().since().map(calendar::dayOf);
    }

    @Override
    public Optional<BigDecimal> limit(Contribution of) {
        return of.inProjectBudget()
                ? Optional.of(money.left(projects.get(Objects.requireNonNull(of.project()))))
                : Optional.empty();
    }

    @Override
    public void requireReleased(UUID project, Expense expense, @Nullable String grounds) {
        money.require(projects.locked(project), expense, grounds);
    }

    @Override
    public void requireReleasedOnItsDay(UUID project, Expense before, Expense after, String grounds) {
        money.requireOnItsDay(projects.get(project), before, after, grounds);
    }

    @Override
    public boolean releasedInParts(UUID project) {
        return money.inParts(projects.get(project));
    }

    @Override
    public void recorded(UUID project, Movement movement, @Nullable String grounds) {
        ended.recorded(projects.get(project), movement.id(), movement.concept(), grounds);
    }

    @Override
    public void cashChanged(UUID project) {
        Project changed = projects.get(project);
        leftoverCash.review(changed);
        unvalued.review(changed);
    }

    @Override
    public BigDecimal released(UUID project) {
        return projects.get(project).budget().released();
    }

    @Override
    public List<FieldError> checkExpense(UUID project, Answers answers) {
        return rules.check(projects.get(project), answers);
    }

    @Override
    public String inGroupCondition(SearchScope scope, String column) {
        return access.inGroupCondition(scope, "(SELECT working_group FROM project WHERE id = " + column + ")");
    }

    @Override
    public boolean paysBeneficiary(Contribution of, String payee) {
        return noMoneyToFirms.benefits(locked(of), payee);
    }

    /** From its G2 assessment until it ends, a project on the full path must have a contribution from a firm. */
    @Override
    public Permission mayWithdraw(Contribution it) {
        Project project = projects.get(Objects.requireNonNull(it.project()));
        boolean required = project.gate().ordinal() > Gate.G2.ordinal()
                || assessments
                        .last(project.id())
                        .filter(last -> last.gate() == Gate.G2 && project.gate() == Gate.G2 && last.score() != null)
                        .isPresent();
        boolean last = it.ofFirm()
                && contributions.ofProject(project.id()).stream()
                        .noneMatch(other -> other.ofFirm() && !other.id().equals(it.id()));
        return Permission.granted()
                .unless(
                        project.running() && !project.isSmall() && required && last,
                        () -> new StateConflict("problem.contribution-of-firm-needed", project.name()));
    }

    private Project locked(Contribution it) {
        return projects.locked(Objects.requireNonNull(it.project()));
    }
}
