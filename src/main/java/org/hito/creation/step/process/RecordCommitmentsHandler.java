package org.hito.creation.step.process;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.creation.step.ReceivedMoneyRule;
import org.hito.finance.contribution.FormContributions;
import org.hito.finance.contribution.PhaseContributions;
import org.hito.form.ListIds;
import org.hito.organisation.listing.ListedParticipants;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentKind;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/**
 * Stores participants' commitments in the register. Money commitments become pledged contributions, and bottlenecks become
 * needs.
 */
@Component
class RecordCommitmentsHandler implements FormHandler<RecordCommitmentsForm> {

    private final PhaseContributions contributions;
    private final ReceivedMoneyRule money;
    private final FormNeedsPublisher needs;
    private final ListedParticipants participants;
    private final StoredAnswers stored;
    private final ImportedPledgeRows imported;

    RecordCommitmentsHandler(
            PhaseContributions contributions,
            ReceivedMoneyRule money,
            FormNeedsPublisher needs,
            ListedParticipants participants,
            StoredAnswers stored,
            ImportedPledgeRows imported) {
        this.contributions = contributions;
        this.money = money;
        this.needs = needs;
        this.participants = participants;
        this.stored = stored;
        this.imported = imported;
    }

    @Override
    public boolean correctable() {
        return true;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return imported.answers(task).map(FormPrefill::of).orElse(FormPrefill.NONE);
    }

    private static List<ReceivedMoneyRule.Promised> promised(RecordCommitmentsForm form) {
        return commitments(form).stream()
                .filter(it -> it.kind() == CommitmentKind.MONEY && it.amount() != null)
                .map(it -> new ReceivedMoneyRule.Promised(
                        it.actor(),
                        it.description(),
                        Objects.requireNonNullElse(it.currency(), "COP"),
                        Objects.requireNonNull(it.amount())))
                .toList();
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, RecordCommitmentsForm form) {
        return submitted(task, form, ListIds.NONE);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, RecordCommitmentsForm form, ListIds rowIds) {
        participants.apply(task, form, rowIds, rows -> {
            stored.of(task, this)
                    .ifPresent(
                            before -> money.permission(task.initiativeId(), formId(), promised(before), promised(form))
                                    .require());
            imported.askAboutRemoved(task, "commitments", "actor", "description", promised(form));
            record(task.initiativeId(), form, stored.effectOnPledges(task));
        });
        return Map.of();
    }

    void record(UUID initiative, RecordCommitmentsForm form, FormContributions.Effect effect) {
        contributions.recordCommitments(initiative, commitments(form), null, effect);
        needs.of(initiative, form);
    }

    private static List<Commitment> commitments(RecordCommitmentsForm form) {
        return form.commitments().stream()
                .map(row -> new Commitment(
                        row.actor(),
                        row.kindOfCommitment(),
                        row.description(),
                        row.hoursPerMonth(),
                        row.amount(),
                        row.currency(),
                        row.signatory(),
                        row.until()))
                .toList();
    }
}
