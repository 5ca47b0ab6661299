package org.hito.creation.importing;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.batch.ImportApproval;
import org.hito.annulment.batch.ImportBatch;
import org.hito.council.session.recall.WithdrawUndecidedMatters;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/**
 * Requires a council vote to annul an imported workbook that the council has confirmed. Annulling an unconfirmed workbook
 * needs no vote, and withdraws the undecided vote on confirming it.
 */
@Component
class WorkbookAnnulmentApproval implements ImportApproval {

    /** While such a record of an annulled import stays, its earlier decision still needs the council's confirmation. */
    private static final Set<String> DECIDED_TYPES = Set.of("project", "annual-plan", "indicator");

    private final ImportedWorkbooks workbooks;
    private final InitiativeImportTable importTable;
    private final ImportQuestions questions;
    private final RequestImportConfirmation requestImportConfirmation;
    private final WithdrawUndecidedMatters matters;
    private final Initiatives initiatives;
    private final CurrentUser currentUser;

    WorkbookAnnulmentApproval(
            ImportedWorkbooks workbooks,
            InitiativeImportTable importTable,
            ImportQuestions questions,
            RequestImportConfirmation requestImportConfirmation,
            WithdrawUndecidedMatters matters,
            Initiatives initiatives,
            CurrentUser currentUser) {
        this.workbooks = workbooks;
        this.importTable = importTable;
        this.questions = questions;
        this.requestImportConfirmation = requestImportConfirmation;
        this.matters = matters;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
    }

    @Override
    public boolean isNeeded(ImportBatch batch) {
        return workbooks
                .find(batch.id())
                .filter(it -> it.confirmation() == InitiativeImport.Confirmation.CONFIRMED)
                .isPresent();
    }

    @Override
    public void requireNothingPending(ImportBatch batch) {
        if (workbooks.find(batch.id()).map(ImportedWorkbook::annulmentItem).isPresent()) {
            throw StateConflict.harmless("problem.past-annulment-asked");
        }
    }

    @Override
    public UUID ask(ImportBatch batch, String grounds) {
        requireNothingPending(batch);
        ImportedWorkbook past = workbooks.find(batch.id()).orElseThrow();
        UUID item = questions.askToAnnul(initiatives.get(past.initiative()), past, grounds);
        workbooks.annulmentAsked(batch.id(), item, grounds, currentUser.person());
        return item;
    }

    @Override
    public void annulled(ImportBatch batch, String grounds, Set<String> keptTypes) {
        ImportedWorkbook past = workbooks.find(batch.id()).orElse(null);
        if (past == null || (past.isPending() && !Collections.disjoint(keptTypes, DECIDED_TYPES))) {
            return;
        }
        workbooks.delete(batch.id());
        UUID item = past.item();
        if (item == null || !matters.withdraw(item, grounds)) {
            return;
        }
        // The same vote may also be about the arrival or other workbooks. It is opened again without this one.
        List<ImportedWorkbook> others = workbooks.ofItem(item);
        if (importTable.ofItem(item).isPresent()) {
            requestImportConfirmation.ask(past.initiative());
        } else if (!others.isEmpty()) {
            questions.askToConfirm(initiatives.get(past.initiative()), others);
        }
    }
}
