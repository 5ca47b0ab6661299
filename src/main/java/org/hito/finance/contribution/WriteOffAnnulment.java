package org.hito.finance.contribution;

import java.util.UUID;
import org.hito.annulment.Annullable;
import org.hito.annulment.Annulments;
import org.hito.command.Target;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.finance.period.DirectorMoneyNotifier;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.problem.NotFound;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Annuls the write-off of a pledged contribution, so that the amount is expected again. */
@Component
class WriteOffAnnulment implements Annullable<WriteOffAnnulment.WriteOff> {

    record WriteOff(PledgeChange change, Contribution contribution) {}

    private final PledgeChanges pledgeChanges;
    private final ContributionList contributions;
    private final Annulments annulments;
    private final ClosedYearGuard closedYearGuard;
    private final ContributionAuditWriter auditLog;
    private final TeamAccess team;
    private final Amounts amounts;
    private final MessageSource messages;
    private final DirectorMoneyNotifier director;

    WriteOffAnnulment(
            PledgeChanges pledgeChanges,
            ContributionList contributions,
            Annulments annulments,
            ClosedYearGuard closedYearGuard,
            ContributionAuditWriter auditLog,
            TeamAccess team,
            Amounts amounts,
            MessageSource messages,
            DirectorMoneyNotifier director) {
        this.pledgeChanges = pledgeChanges;
        this.contributions = contributions;
        this.annulments = annulments;
        this.closedYearGuard = closedYearGuard;
        this.auditLog = auditLog;
        this.team = team;
        this.amounts = amounts;
        this.messages = messages;
        this.director = director;
    }

    @Override
    public String type() {
        return PledgeChange.WRITE_OFF;
    }

    @Override
    public WriteOff find(UUID id) {
        PledgeChange change = change(id);
        return new WriteOff(change, contributions.readable(change.contribution()));
    }

    @Override
    public WriteOff lock(UUID id) {
        PledgeChange change = change(id);
        return new WriteOff(change, contributions.lock(Target.of(change.contribution())));
    }

    private PledgeChange change(UUID id) {
        return pledgeChanges
                .find(id)
                .filter(it -> it.kind() == PledgeChange.Kind.WRITTEN_OFF)
                .orElseThrow(() -> new NotFound(ContributionList.NOT_FOUND));
    }

    @Override
    public String title(WriteOff it) {
        Object[] arguments = {
            amounts.of(it.change().writtenOff(), it.contribution().currency()),
            it.contribution().contributor()
        };
        return messages.getMessage("funding.write-off.title", arguments, LocaleContextHolder.getLocale());
    }

    @Override
    public String page(WriteOff it) {
        return it.contribution().page();
    }

    @Override
    public Permission permission(WriteOff it) {
        Contribution pledge = it.contribution();
        return pledge.standing(team.permission(pledge.initiative()))
                .and(closedYearGuard.permission(
                        pledge.initiative(), pledge.expectedOn(), it.change().day()));
    }

    @Override
    public void annul(WriteOff it, String grounds) {
        Contribution pledge = it.contribution();
        closedYearGuard.announce(
                pledge.initiative(), grounds, pledge.expectedOn(), it.change().day());
        annulments.add(type(), it.change().id(), grounds, null, auditLog.annulled(pledge, it.change()));
        director.changed(pledge.initiative(), false, title(it), page(it));
    }
}
