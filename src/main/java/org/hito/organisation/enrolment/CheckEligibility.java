package org.hito.organisation.enrolment;

import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.Organisations;
import org.hito.workflow.engine.Decisions;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Checks a proposed firm against the region's eligibility rules. */
@Component
public class CheckEligibility {

    private final EnrolmentTable table;
    private final EnrolmentAuditWriter auditLog;
    private final Organisations organisations;
    private final Decisions decisions;
    private final RegionSetting region;

    CheckEligibility(
            EnrolmentTable table,
            EnrolmentAuditWriter auditLog,
            Organisations organisations,
            Decisions decisions,
            RegionSetting region) {
        this.table = table;
        this.auditLog = auditLog;
        this.organisations = organisations;
        this.decisions = decisions;
        this.region = region;
    }

    /** @param identityNeeded whether the firm already participates in another initiative */
    public record Verdict(boolean eligible, boolean identityNeeded) {}

    @Transactional(propagation = Propagation.MANDATORY)
    public Verdict execute(UUID id, String processDefinitionId) {
        Enrolment enrolment = table.lock(id);
        table.lockFirm(enrolment.organisation());
        int others =
                table.others(enrolment.organisation(), enrolment.initiative()).size();
        var evaluation = Eligibility.evaluate(
                inputs -> decisions.evaluate(processDefinitionId, Eligibility.DECISION, inputs),
                organisations.known(enrolment.organisation()),
                enrolment.chainLink(),
                others,
                region.current());
        List<String> reasons = Eligibility.reasons(evaluation);
        table.checked(id, reasons, evaluation.reference());
        auditLog.checked(enrolment, evaluation, reasons);
        return new Verdict(reasons.isEmpty(), others > 0);
    }
}
