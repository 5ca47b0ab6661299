package org.hito.publication.document;

import java.time.LocalDate;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.creation.dossier.ReadableSteps;
import org.hito.creation.phase.FormTitles;
import org.hito.creation.revision.RevisedStep;
import org.hito.finance.totals.FundingSummaries;
import org.hito.initiative.Initiative;
import org.hito.initiative.Milestone;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.operation.year.query.ApprovedPlan;
import org.hito.operation.year.query.PlanInForce;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.portfolio.SharedSummaries;
import org.hito.publication.page.PublicMetricsCalculator;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PageVersions;
import org.springframework.stereotype.Component;

/** Loads the {@link ClusterFacts} that the current user may read. The caller checks that they may read the dossiers. */
@Component
class ClusterFactsLoader {

    private static final Set<String> FORMS =
            Stream.of(AllowedAnswers.values()).map(AllowedAnswers::form).collect(Collectors.toSet());

    private final ReadableSteps steps;
    private final FormTitles forms;
    private final PublicMetricsCalculator metrics;
    private final PageVersions pages;
    private final PlanInForce plans;
    private final FundingSummaries funding;
    private final SharedSummaries projects;
    private final CommunityCalendar calendar;

    ClusterFactsLoader(
            ReadableSteps steps,
            FormTitles forms,
            PublicMetricsCalculator metrics,
            PageVersions pages,
            PlanInForce plans,
            FundingSummaries funding,
            SharedSummaries projects,
            CommunityCalendar calendar) {
        this.steps = steps;
        this.forms = forms;
        this.metrics = metrics;
        this.pages = pages;
        this.plans = plans;
        this.funding = funding;
        this.projects = projects;
        this.calendar = calendar;
    }

    ClusterFacts of(Initiative initiative) {
        UUID id = initiative.id();
        Map<Phase, Approval> milestones = new EnumMap<>(Phase.class);
        initiative.milestones().forEach(it -> milestones.put(it.phase(), approval(it)));
        ApprovedPlan plan = initiative.hasOperated() ? plans.of(id).orElse(null) : null;
        return new ClusterFacts(
                initiative,
                answers(initiative, milestones, plan != null),
                milestones,
                metrics.participants(id),
                pages.published(id).map(PageVersion::page).orElse(null),
                plan,
                plan == null || plan.approvedAt() == null
                        ? Approval.UNSTATED
                        : Approval.on(calendar.dayOf(plan.approvedAt()), plan.withConditions()),
                funding.pledged(id),
                projects.forDocument(id),
                calendar.today());
    }

    private Map<AllowedAnswers, Answers> answers(
            Initiative initiative, Map<Phase, Approval> milestones, boolean hasAnnualPlan) {
        Map<AllowedAnswers, Answers> answers = new EnumMap<>(AllowedAnswers.class);
        for (ReadableSteps.Step step : steps.of(initiative, FORMS)) {
            AllowedAnswers form = AllowedAnswers.ofForm(step.form()).orElseThrow();
            Approval approval =
                    milestones.getOrDefault(Objects.requireNonNullElse(step.phase(), form.phase()), Approval.PENDING);
            RevisedStep revised = step.revised();
            if (revised != null) {
                approval = Approval.on(calendar.dayOf(revised.approvedAt()), revised.withConditions());
            } else if (step.phase() == null && initiative.hasOperated() && form.holdsActions()) {
                // The actions that an operating cluster brings along are only the proposal for its first annual plan.
                approval = hasAnnualPlan ? Approval.UNSTATED : Approval.PENDING;
            }
            answers.put(form, Answers.of(form, forms.schema(step.deployment(), step.form()), step.data(), approval));
        }
        return answers;
    }

    private Approval approval(Milestone milestone) {
        if (!milestone.status().approved()) {
            return Approval.PENDING;
        }
        if (milestone.decided() == null || milestone.undocumented()) {
            return Approval.UNSTATED;
        }
        LocalDate day = calendar.dayOf(milestone.decided());
        return milestone.broughtIn()
                ? new Approval(Approval.State.IMPORTED, day)
                : Approval.on(day, milestone.status() == MilestoneStatus.APPROVED_WITH_CONDITIONS);
    }
}
