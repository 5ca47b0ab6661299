package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.util.List;
import org.hito.platform.Permission;
import org.hito.platform.StateConflict;
import org.springframework.stereotype.Component;

/** Stores a correction, rescheduling or write-off of a pledge with its audit entry. The caller holds the pledge's lock. */
@Component
class PledgeEdits {

    private final Contributions contributions;
    private final PledgeChanges changes;
    private final MovementTable movements;
    private final FundedProjectLookup projects;
    private final ContributionAuditWriter auditLog;

    PledgeEdits(
            Contributions contributions,
            PledgeChanges changes,
            MovementTable movements,
            FundedProjectLookup projects,
            ContributionAuditWriter auditLog) {
        this.contributions = contributions;
        this.changes = changes;
        this.movements = movements;
        this.projects = projects;
        this.auditLog = auditLog;
    }

    /** Call it after the contribution's own row has been changed. Returns the contribution as it is now. */
    Contribution record(Contribution before, PledgeChange.Kind kind, BigDecimal writtenOff, String grounds) {
        List<String> fields = PledgeTerms.of(before).differences(PledgeTerms.of(contributions.get(before.id())));
        PledgeChange change = changes.add(before, kind, writtenOff, fields, grounds);
        Contribution after = keepingFirm(before);
        auditLog.edited(after, change, movements.byForm(before.id()));
        return after;
    }

    /** Reads a contribution again after a change, which is refused if it took a firm's only contribution from a project. */
    Contribution keepingFirm(Contribution before) {
        Contribution after = contributions.get(before.id());
        if (before.ofFirm() && !after.ofFirm()) {
            requireDispensable(before);
        }
        return after;
    }

    /** Throws if a running project has no other contribution from a firm. */
    void requireDispensable(Contribution pledge) {
        projects.mayWithdraw(pledge).require();
    }

    /** Rescheduling and writing off need something that is still expected. */
    static Permission outstanding(Contribution it) {
        return Permission.granted()
                .unless(it.outstanding().signum() == 0, () -> StateConflict.harmless("problem.contribution-settled"));
    }
}
