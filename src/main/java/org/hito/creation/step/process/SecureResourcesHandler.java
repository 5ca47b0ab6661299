package org.hito.creation.step.process;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.creation.step.ReceivedMoneyRule;
import org.hito.finance.contribution.PhaseContributions;
import org.hito.finance.contribution.PledgeAnswers;
import org.hito.form.ListIds;
import org.hito.organisation.listing.ListedParticipants;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Stores the secured resources as participants' contributions, together with the initiative's budget. */
@Component
class SecureResourcesHandler implements FormHandler<SecureResourcesForm> {

    private final PhaseContributions contributions;
    private final ReceivedMoneyRule money;
    private final ListedParticipants participants;
    private final StoredAnswers stored;
    private final ImportedPledgeRows imported;
    private final PledgeAnswers pledges;

    SecureResourcesHandler(
            PhaseContributions contributions,
            ReceivedMoneyRule money,
            ListedParticipants participants,
            StoredAnswers stored,
            ImportedPledgeRows imported,
            PledgeAnswers pledges) {
        this.contributions = contributions;
        this.money = money;
        this.participants = participants;
        this.stored = stored;
        this.imported = imported;
        this.pledges = pledges;
    }

    /** Currency in which the form asks for the worth of contributions in kind. */
    private static final String IN_KIND_CURRENCY = "COP";

    @Override
    public boolean correctable() {
        return true;
    }

    /** Imported rows take the place of the carried ones, so the pledges that they do not replace are added. */
    @Override
    public FormPrefill prefill(TaskFacts task) {
        return imported.answers(task)
                .map(answers -> {
                    answers.withArray("cash").addAll(pledges.notReplaced(task.initiativeId()));
                    return FormPrefill.of(answers);
                })
                .orElse(FormPrefill.NONE);
    }

    private static List<ReceivedMoneyRule.Promised> promised(SecureResourcesForm form) {
        return contributions(form, ListIds.NONE).stream()
                .map(it -> new ReceivedMoneyRule.Promised(it.contributor(), it.purpose(), it.currency(), it.amount()))
                .toList();
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, SecureResourcesForm form) {
        return submitted(task, form, ListIds.NONE);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, SecureResourcesForm form, ListIds rowIds) {
        participants.apply(task, form, rowIds, rows -> {
            stored.of(task, this)
                    .ifPresent(
                            before -> money.permission(task.initiativeId(), formId(), promised(before), promised(form))
                                    .require());
            imported.askAboutRemoved(task, "cash", "contributor", "purpose", promised(form));
            contributions.recordResources(
                    task.initiativeId(),
                    form.yearlyBudget(),
                    form.yearsCovered(),
                    contributions(form, rowIds),
                    stored.effectOnPledges(task));
        });
        return Map.of();
    }

    private static List<PhaseContributions.SecuredResource> contributions(SecureResourcesForm form, ListIds rowIds) {
        List<SecureResourcesForm.Cash> rows = stream(form.cash()).toList();
        Stream<PhaseContributions.SecuredResource> cash = IntStream.range(0, rows.size())
                .mapToObj(index -> {
                    SecureResourcesForm.Cash row = rows.get(index);
                    return new PhaseContributions.SecuredResource(
                            row.contributor(),
                            row.source(),
                            null,
                            row.amount(),
                            row.currency(),
                            row.status(),
                            row.from(),
                            row.until(),
                            row.purpose(),
                            rowIds.ofCarried("cash", index),
                            row.decisionDue());
                });
        Stream<PhaseContributions.SecuredResource> inKind = stream(form.inKind())
                .map(row -> new PhaseContributions.SecuredResource(
                        row.contributor(),
                        row.source(),
                        row.kind(),
                        row.estimatedValue(),
                        IN_KIND_CURRENCY,
                        row.status(),
                        null,
                        row.until(),
                        row.description()));
        return Stream.concat(cash, inKind).toList();
    }

    private static <T> Stream<T> stream(@Nullable List<T> rows) {
        return rows == null ? Stream.empty() : rows.stream();
    }
}
