package org.hito.firms.commitment;

import java.math.BigDecimal;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.None;
import org.hito.firms.commitment.CommitmentWithResult.Result;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentReworded;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records or corrects whether an organisation kept one commitment (a promise of time, knowledge or money to an
 * initiative). It also stores the director's task that asks about several expired commitments in the same form.
 */
@CommandRoute(
        name = "check-commitments",
        summary = "Record or correct the result of a commitment",
        page = "/commitments/{id}/result",
        operation = "commitment_tell",
        notice = "commitment.told")
@CommandForm(title = "commitment.tell", branching = true)
public class CheckCommitments implements FormCommand<CommitmentWithResult, None>, Edit<CommitmentWithResult> {

    private final Commitments commitments;
    private final CommitmentTable table;
    private final CommitmentChecks checks;
    private final TeamAccess team;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final JsonMapper json;
    private final Clock clock;

    CheckCommitments(
            Commitments commitments,
            CommitmentTable table,
            CommitmentChecks checks,
            TeamAccess team,
            AuditLog auditLog,
            CurrentUser currentUser,
            JsonMapper json,
            Clock clock) {
        this.commitments = commitments;
        this.table = table;
        this.checks = checks;
        this.team = team;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Permission permission(CommitmentWithResult commitment) {
        return team.permission(commitment.initiative());
    }

    @Override
    public ChangeLog changes(CommitmentWithResult commitment) {
        return ChangeLog.ofInitiative(
                        commitment.initiative(),
                        SharedAuditEvents.COMMITMENT_KEPT,
                        SharedAuditEvents.COMMITMENT_PARTLY_KEPT,
                        SharedAuditEvents.COMMITMENT_NOT_KEPT)
                .about(commitment.id());
    }

    @Override
    public FormPrefill prefill(CommitmentWithResult commitment) {
        return rows(List.of(commitment));
    }

    @Override
    public None execute(CommitmentWithResult commitment, FormInput input) {
        CheckCommitmentsForm.Row row =
                input.validate(CheckCommitmentsForm.class).commitments().get(0);
        if (!unchanged(commitment.result(), row)) {
            saveResult(commitment, row);
        }
        checks.endAnsweredChecks(commitment.initiative());
        return None.NONE;
    }

    /** The initial data of the process task. */
    public FormPrefill prefillTask(UUID ask) {
        return rows(commitments.ofCheck(ask));
    }

    private FormPrefill rows(List<CommitmentWithResult> all) {
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("commitments");
        for (CommitmentWithResult it : all) {
            Commitment made = it.commitment();
            ObjectNode row = rows.addObject()
                    .put("what", made.actor() + ": " + made.description())
                    .put("kind", made.kind().name());
            if (made.currency() != null) {
                row.put("currency", made.currency());
            }
            if (it.result() != null) {
                fillRow(row, it.result());
            }
        }
        return FormPrefill.of(data);
    }

    private static void fillRow(ObjectNode row, Result it) {
        row.put("kept", it.kept().name());
        if (it.hours() != null) {
            row.put("hours", it.hours());
        }
        if (it.amount() != null) {
            row.put("amount", it.amount());
        }
        if (it.words() != null) {
            row.put("words", it.words());
        }
    }

    private static boolean unchanged(@Nullable Result it, CheckCommitmentsForm.Row submitted) {
        return it != null
                && it.kept() == submitted.kept()
                && same(it.hours(), submitted.hours())
                && same(it.amount(), submitted.amount())
                && Objects.equals(it.words(), submitted.words());
    }

    private static boolean same(@Nullable BigDecimal one, @Nullable BigDecimal other) {
        return one == null ? other == null : other != null && one.compareTo(other) == 0;
    }

    /** Records the task's answers, one row per commitment. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void recordResults(UUID ask, CheckCommitmentsForm form) {
        List<CommitmentWithResult> commitmentsToCheck = commitments.ofCheck(ask);
        for (int i = 0; i < commitmentsToCheck.size(); i++) {
            saveResult(commitmentsToCheck.get(i), form.commitments().get(i));
        }
        checks.close(ask);
    }

    /** A reworded commitment keeps its result, and its place in a check. */
    @EventListener
    void on(CommitmentReworded event) {
        table.moveCheck(event.before(), event.after());
        Result result = table.results(List.of(event.before())).get(event.before());
        if (result != null) {
            store(event.initiative(), event.after(), event.commitment(), null, result);
        }
    }

    private void saveResult(CommitmentWithResult it, CheckCommitmentsForm.Row row) {
        Result result =
                new Result(row.kept(), row.hours(), row.amount(), row.words(), currentUser.person(), clock.instant());
        store(it.initiative(), it.id(), it.commitment(), it.result(), result);
    }

    private void store(UUID initiative, UUID id, Commitment commitment, @Nullable Result before, Result submitted) {
        table.add(id, submitted);
        AuditEntry entry = AuditEntry.of(
                        AuditStream.initiative(initiative),
                        switch (submitted.kept()) {
                            case YES -> SharedAuditEvents.COMMITMENT_KEPT;
                            case PARTLY -> SharedAuditEvents.COMMITMENT_PARTLY_KEPT;
                            case NO -> SharedAuditEvents.COMMITMENT_NOT_KEPT;
                        })
                .with("commitment", id.toString())
                .with("name", commitment.actor())
                .with("description", commitment.description());
        auditLog.record(
                before == null
                        ? entry.with("hours", submitted.hours())
                                .with("amount", submitted.amount())
                                .with("words", submitted.words())
                        : corrected(entry, before, submitted));
    }

    /** Logs the old and the new value of each field. */
    private static AuditEntry corrected(AuditEntry entry, Result before, Result submitted) {
        AuditEntry corrected = entry.with("was", before.kept().standing.name())
                .with("became", submitted.kept().standing.name());
        corrected = withChange(corrected, "hours", before.hours(), submitted.hours());
        corrected = withChange(corrected, "amount", before.amount(), submitted.amount());
        return withChange(corrected, "words", before.words(), submitted.words());
    }

    private static AuditEntry withChange(AuditEntry entry, String key, @Nullable Object before, @Nullable Object now) {
        return before == null && now == null ? entry.with(key, null) : entry.changed(key, before, now);
    }
}
