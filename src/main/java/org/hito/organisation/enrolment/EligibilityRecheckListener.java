package org.hito.organisation.enrolment;

import java.util.List;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationCorrected;
import org.hito.organisation.register.OrganisationLocks;
import org.hito.organisation.register.Organisations;
import org.hito.workflow.engine.Decisions;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Checks a firm's eligibility again after its directory data are corrected. A rejected proposal gets the current reasons, if
 * any, so that it can be repeated. A participant stays, and the director decides on any new reason against it.
 */
@Component
class EligibilityRecheckListener {

    private final AdmissionTable table;
    private final EnrolmentAuditWriter auditLog;
    private final Organisations organisations;
    private final EligibilityRules eligibility;
    private final OrganisationLocks organisationLocks;

    EligibilityRecheckListener(
            AdmissionTable table,
            EnrolmentAuditWriter auditLog,
            Organisations organisations,
            EligibilityRules eligibility,
            OrganisationLocks organisationLocks) {
        this.table = table;
        this.auditLog = auditLog;
        this.organisations = organisations;
        this.eligibility = eligibility;
        this.organisationLocks = organisationLocks;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(OrganisationCorrected event) {
        organisationLocks.lockInitiatives(event.organisation());
        List<Enrolment> ended = table.rejectedProposals(event.organisation());
        List<Enrolment> participating = table.participating(event.organisation());
        if (ended.isEmpty() && participating.isEmpty()) {
            return;
        }
        Organisation firm = organisations.known(event.organisation());
        EligibilityRules.Current rules = eligibility.current();
        for (Enrolment it : ended) {
            Decisions.Evaluation evaluation = evaluate(rules, firm, it);
            List<String> reasons = Eligibility.reasons(evaluation);
            if (!reasons.equals(it.reasons())) {
                // With no reasons left, it waits to be proposed again.
                EnrolmentStatus status = reasons.isEmpty() ? EnrolmentStatus.INCOMPLETE : Admission.status(reasons);
                table.updateVerdict(it.id(), status, reasons, evaluation.reference());
                auditLog.checked(it, evaluation, reasons);
            }
        }
        participating.forEach(it -> review(it, evaluate(rules, firm, it)));
    }

    /** An enrolled firm stays enrolled. A new reason against it is for the director to decide. */
    void review(Enrolment enrolled, Decisions.Evaluation evaluation) {
        List<String> reasons = Eligibility.reasons(evaluation);
        if (enrolled.isOutdatedBy(reasons)) {
            Enrolment toDecide = enrolled.checked(reasons, evaluation.reference());
            table.updateVerdict(enrolled.id(), toDecide.status(), reasons, evaluation.reference());
            auditLog.judged(toDecide, evaluation);
        }
    }

    private Decisions.Evaluation evaluate(EligibilityRules.Current rules, Organisation firm, Enrolment it) {
        return rules.evaluate(
                firm,
                Participation.link(firm, it),
                table.otherInitiatives(it.initiative(), List.of(firm.id())).get(firm.id()));
    }
}
