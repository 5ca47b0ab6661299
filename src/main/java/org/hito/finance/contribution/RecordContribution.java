package org.hito.finance.contribution;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.finance.ledger.MoneyEntryWarnings;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.list.SelectableInitiatives;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records what an organisation pledges, or has been asked to give, to an initiative or to one of its projects. */
@CommandRoute(
        name = RecordContribution.FORM,
        summary = "Record a contribution",
        page = "/initiatives/{id}/funding/new",
        operation = "contribution_record",
        notice = "funding.recorded",
        api = "POST /api/contributions",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/funding")
@CommandForm(title = "funding.record", lead = "funding.record.lead", branching = true, subjectField = "initiative")
public class RecordContribution implements FormCommand<SelectableInitiatives, Contribution> {

    static final String FORM = "record-contribution";

    private final TeamAccess access;
    private final Contributions contributions;
    private final ContributorResolver contributorResolver;
    private final MoneyEntryWarnings entryWarnings;
    private final FundedProjectLookup projects;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final JsonMapper json;
    private final ClosedYearGuard closedYearGuard;

    RecordContribution(
            TeamAccess access,
            Contributions contributions,
            ContributorResolver contributorResolver,
            MoneyEntryWarnings entryWarnings,
            FundedProjectLookup projects,
            CommunityCalendar calendar,
            MessageSource texts,
            JsonMapper json,
            ClosedYearGuard closedYearGuard) {
        this.access = access;
        this.contributions = contributions;
        this.contributorResolver = contributorResolver;
        this.entryWarnings = entryWarnings;
        this.projects = projects;
        this.calendar = calendar;
        this.texts = texts;
        this.json = json;
        this.closedYearGuard = closedYearGuard;
    }

    @Override
    public Permission permission(SelectableInitiatives initiatives) {
        return access.permission(initiatives.first());
    }

    @Override
    public FormPrefill prefill(SelectableInitiatives initiatives) {
        UUID initiative = initiatives.first().id();
        ObjectNode data = json.createObjectNode()
                .put("initiative", initiative.toString())
                .put("project", RecordContributionForm.NO_PROJECT)
                .put("due", calendar.today().toString())
                .put("applied", false);
        return new FormPrefill(data, Map.of("initiatives", initiatives.options(), "projects", purposes(initiative)));
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, SelectableInitiatives initiatives) {
        return closedYearGuard.adjust(form, initiatives.first().id());
    }

    @Override
    public Contribution execute(SelectableInitiatives initiatives, FormInput input) {
        RecordContributionForm form = input.validate(RecordContributionForm.class, contributorResolver::check);
        UUID initiative = UUID.fromString(form.initiative());
        projects.lock(form.projectId());
        projects.mayPledge(form.projectId()).require();
        entryWarnings.checkPledge(initiative, null, form.amount(), form.currency());
        entryWarnings.checkDates(form.pledgedOn(), form.due());
        PledgeTerms pledgeTerms = form.by(contributorResolver.resolve(initiative, form.contributor()))
                .on(Objects.requireNonNullElseGet(form.pledgedOn(), calendar::today))
                .appliedFor(form.decisionDue());
        return contributions.pledge(initiative, form.projectId(), FORM, pledgeTerms, form.grounds());
    }

    @Override
    public Redirect redirect(SelectableInitiatives initiatives, Contribution recorded, Redirect standard) {
        return recorded.applied() ? standard.notice("funding.application.recorded") : standard;
    }

    @Override
    public String location(Contribution contribution) {
        return "/api/contributions/" + contribution.id();
    }

    private List<FormOption> purposes(UUID initiative) {
        List<FormOption> all = new ArrayList<>();
        all.add(new FormOption(
                RecordContributionForm.NO_PROJECT,
                Objects.requireNonNull(
                        texts.getMessage("funding.for-initiative", null, "", LocaleContextHolder.getLocale()))));
        projects.open(initiative).entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(it -> all.add(new FormOption(it.getKey().toString(), it.getValue())));
        return all;
    }
}
