package org.hito.organisation.enrolment;

import java.util.List;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.workflow.engine.Decisions;
import org.springframework.stereotype.Component;

/**
 * Checks the eligibility of firms that an earlier version of Hito added to initiatives unchecked. A firm that fails keeps
 * participating until the director decides.
 */
@Component
record EligibilityBackfill(
        AdmissionTable table,
        EnrolmentTable enrolments,
        EnrolmentAuditWriter auditLog,
        Organisations organisations,
        EligibilityRules eligibility)
        implements UpgradeStep {

    @Override
    public int number() {
        return 4;
    }

    @Override
    public List<Work> find() {
        return table.unchecked().stream()
                .map(it -> new Work(
                        new JobItem(it.id(), it.initiative()),
                        () -> enrolments
                                .find(it.id())
                                .filter(now -> now.status() == EnrolmentStatus.TO_DECIDE && now.decisionTable() == null)
                                .ifPresent(this::check)))
                .toList();
    }

    private void check(Enrolment it) {
        Organisation firm = organisations.known(it.organisation());
        var otherInitiatives =
                table.otherInitiatives(it.initiative(), List.of(firm.id())).get(firm.id());
        Decisions.Evaluation evaluation = eligibility.current().evaluate(firm, it.chainLink(), otherInitiatives);
        Enrolment checked = it.checked(Admission.reasons(evaluation, otherInitiatives), evaluation.reference());
        table.storeVerdict(checked);
        auditLog.judged(checked, evaluation);
    }
}
