package org.hito.assurance.proof;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.assurance.search.ExpenseSample;
import org.hito.assurance.search.SampleCriteria;
import org.hito.audit.HistoryEntry;
import org.hito.audit.SharedAuditEvents;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Selects the audit entries and receipts for the proof (a ZIP file that auditors verify offline) of a sample of expenses. */
@Component
class ExpenseSampleProof {

    private static final String FILE = "hito-expense-sample";
    private static final String EXPENSE = "expense";

    private final ExpenseSample sample;
    private final Proofs proofs;
    private final ExpenseSampleFiles files;
    private final CurrentUser currentUser;
    private final MessageSource messages;

    ExpenseSampleProof(
            ExpenseSample sample,
            Proofs proofs,
            ExpenseSampleFiles files,
            CurrentUser currentUser,
            MessageSource messages) {
        this.sample = sample;
        this.proofs = proofs;
        this.files = files;
        this.currentUser = currentUser;
        this.messages = messages;
    }

    /** Checks the permission now. The expenses are drawn when the proof is written, as the requesting user. */
    Proofs.Proof of(SampleCriteria criteria) {
        sample.mayDraw(criteria);
        ActingUser asking = currentUser.get();
        String name = messages.getMessage(
                "proof.sample.expenses.title", new Object[] {criteria.seed()}, LocaleContextHolder.getLocale());
        return new Proofs.Proof(
                name,
                FILE,
                (out, percent) -> proofs.ofExcerpt(currentUser.as(asking, () -> excerpt(name, criteria)))
                        .writeTo(out, percent));
    }

    private Excerpt excerpt(String name, SampleCriteria criteria) {
        ExpenseSample.Sample result = sample.draw(criteria);
        List<LedgerEntry> drawn = result.drawn();
        Set<String> payers = drawn.stream().map(ExpenseSampleProof::payer).collect(Collectors.toSet());
        return new Excerpt(
                name,
                FILE,
                List.of("proof.sample.expenses.files", "proof.sample.expenses.limit"),
                files.of(criteria, result),
                drawn.stream().map(LedgerEntry::initiative).distinct().toList(),
                entry -> drawn.stream().anyMatch(it -> isAbout(entry, it)),
                Set.of(EXPENSE, "spending"),
                value -> value.ids().values().stream().anyMatch(payers::contains),
                drawn.stream().flatMap(it -> it.evidence().stream()).collect(Collectors.toSet()));
    }

    /** Entries of earlier versions have no expense id, so they are chosen by payer and day. */
    private static boolean isAbout(HistoryEntry entry, LedgerEntry expense) {
        Map<String, @Nullable Object> data = entry.data();
        if (data == null) {
            return false;
        }
        if (data.containsKey(EXPENSE)) {
            return expense.id().toString().equals(data.get(EXPENSE));
        }
        boolean shared = expense.contribution() == null;
        return entry.event()
                        .equals(shared ? SharedAuditEvents.PROJECT_MONEY_SPENT : SharedAuditEvents.CONTRIBUTION_SPENT)
                && payer(expense).equals(data.get(shared ? "project" : "contribution"))
                && expense.day().toString().equals(data.get(shared ? "spentOn" : "day"));
    }

    /** The id of the contribution, or of the project for a shared expense. */
    private static String payer(LedgerEntry expense) {
        return String.valueOf(expense.contribution() == null ? expense.project() : expense.contribution());
    }
}
