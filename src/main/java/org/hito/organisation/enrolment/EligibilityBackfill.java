package org.hito.organisation.enrolment;

import java.util.List;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.workflow.engine.Decisions;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks at startup the eligibility of firms that an earlier version of Hito added to initiatives unchecked. Each is
 * checked once. A firm that fails keeps participating until the director decides.
 */
@Component
class EligibilityBackfill {

    private final AdmissionTable table;
    private final EnrolmentAuditWriter auditLog;
    private final Organisations organisations;
    private final EligibilityRules eligibility;
    private final CurrentUser currentUser;
    private final TransactionTemplate transaction;

    EligibilityBackfill(
            AdmissionTable table,
            EnrolmentAuditWriter auditLog,
            Organisations organisations,
            EligibilityRules eligibility,
            CurrentUser currentUser,
            TransactionTemplate transaction) {
        this.table = table;
        this.auditLog = auditLog;
        this.organisations = organisations;
        this.eligibility = eligibility;
        this.currentUser = currentUser;
        this.transaction = transaction;
    }

    @EventListener
    void ready(ApplicationReadyEvent event) {
        check();
    }

    void check() {
        List<Enrolment> unchecked = table.unchecked();
        if (!unchecked.isEmpty()) {
            EligibilityRules.Current rules = eligibility.current();
            currentUser.as(ActingUser.PROCESS, () -> {
                unchecked.forEach(it -> transaction.executeWithoutResult(status -> check(it, rules)));
                return unchecked;
            });
        }
    }

    private void check(Enrolment it, EligibilityRules.Current rules) {
        Organisation firm = organisations.known(it.organisation());
        var otherInitiatives =
                table.otherInitiatives(it.initiative(), List.of(firm.id())).get(firm.id());
        Decisions.Evaluation evaluation = rules.evaluate(firm, it.chainLink(), otherInitiatives);
        Enrolment checked = it.checked(Admission.reasons(evaluation, otherInitiatives), evaluation.reference());
        table.storeVerdict(checked);
        auditLog.judged(checked, evaluation);
    }
}
