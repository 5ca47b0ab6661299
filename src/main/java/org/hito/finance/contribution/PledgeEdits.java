package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/** Stores a change of a contribution with its audit entry. The caller holds the pledge's lock. */
@Component
class PledgeEdits {

    private final Contributions contributions;
    private final PledgeChanges changes;
    private final MovementTable movements;
    private final FundedProjectLookup projects;
    private final ContributionAuditWriter auditLog;
    private final CommunityCalendar calendar;

    PledgeEdits(
            Contributions contributions,
            PledgeChanges changes,
            MovementTable movements,
            FundedProjectLookup projects,
            ContributionAuditWriter auditLog,
            CommunityCalendar calendar) {
        this.contributions = contributions;
        this.changes = changes;
        this.movements = movements;
        this.projects = projects;
        this.auditLog = auditLog;
        this.calendar = calendar;
    }

    /** Call it after the contribution's own row has been changed. Returns the contribution as it is now. */
    Contribution record(Contribution before, PledgeChange.Kind kind, BigDecimal writtenOff, String grounds) {
        PledgeChange change = add(before, kind, calendar.today(), writtenOff, grounds);
        return log(keepingFirm(before), change);
    }

    /** The same for an amendment, an award or a refusal. The gate that follows a form checks for a firm's contribution itself. */
    Contribution record(Contribution before, PledgeChange.Kind kind, LocalDate day, String grounds) {
        PledgeChange change = add(before, kind, day, BigDecimal.ZERO, grounds);
        return log(contributions.get(before.id()), change);
    }

    private PledgeChange add(
            Contribution before, PledgeChange.Kind kind, LocalDate day, BigDecimal writtenOff, String grounds) {
        List<String> fields = PledgeTerms.of(before).differences(PledgeTerms.of(contributions.get(before.id())));
        return changes.add(before, kind, day, writtenOff, fields, grounds);
    }

    private Contribution log(Contribution after, PledgeChange change) {
        auditLog.edited(after, change, movements.byForm(after.id()));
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
