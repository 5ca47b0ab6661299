package org.hito.organisation.enrolment;

import java.util.List;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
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
    private final TransactionTemplate transaction;
    private final JobItems items;

    EligibilityBackfill(
            AdmissionTable table,
            EnrolmentAuditWriter auditLog,
            Organisations organisations,
            EligibilityRules eligibility,
            TransactionTemplate transaction,
            JobItems items) {
        this.table = table;
        this.auditLog = auditLog;
        this.organisations = organisations;
        this.eligibility = eligibility;
        this.transaction = transaction;
        this.items = items;
    }

    @EventListener
    void ready(ApplicationReadyEvent event) {
        check();
    }

    void check() {
        List<Enrolment> unchecked = table.unchecked();
        if (!unchecked.isEmpty()) {
            EligibilityRules.Current rules = eligibility.current();
            items.forEach(
                    "eligibility", unchecked, it -> new JobItem(it.id(), it.initiative()), it -> check(it, rules));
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
