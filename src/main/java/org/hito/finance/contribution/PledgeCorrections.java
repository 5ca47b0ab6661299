package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.annulment.Annulments;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.audit.ChangeLog;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.Target;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.ledger.EntryTitles;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.MoneyEntryWarnings;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.finance.period.DirectorMoneyNotifier;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.correction.MistakenContributorRemoval;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.correction.Correctable;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;

/** Corrects and annuls pledges. A corrected pledge keeps its id, because its movements refer to it. */
@Component
class PledgeCorrections implements Correctable<Contribution> {

    private final ContributionList list;
    private final ContributionTable table;
    private final PledgeForm form;
    private final PledgeEdits edits;
    private final ContributorResolver contributorResolver;
    private final LedgerEntries entries;
    private final EntryTitles titles;
    private final MoneyEntryWarnings entryWarnings;
    private final ClosedYearGuard closedYearGuard;
    private final Annulments annulments;
    private final ContributionAuditWriter auditLog;
    private final TeamAccess team;
    private final DirectorMoneyNotifier director;
    private final CommunityCalendar calendar;
    private final MistakenContributorRemoval mistakenContributorRemoval;

    PledgeCorrections(
            ContributionList list,
            ContributionTable table,
            PledgeForm form,
            PledgeEdits edits,
            ContributorResolver contributorResolver,
            LedgerEntries entries,
            EntryTitles titles,
            MoneyEntryWarnings entryWarnings,
            ClosedYearGuard closedYearGuard,
            Annulments annulments,
            ContributionAuditWriter auditLog,
            TeamAccess team,
            DirectorMoneyNotifier director,
            CommunityCalendar calendar,
            MistakenContributorRemoval mistakenContributorRemoval) {
        this.list = list;
        this.table = table;
        this.form = form;
        this.edits = edits;
        this.contributorResolver = contributorResolver;
        this.entries = entries;
        this.titles = titles;
        this.entryWarnings = entryWarnings;
        this.closedYearGuard = closedYearGuard;
        this.annulments = annulments;
        this.auditLog = auditLog;
        this.team = team;
        this.director = director;
        this.calendar = calendar;
        this.mistakenContributorRemoval = mistakenContributorRemoval;
    }

    @Override
    public String type() {
        return Contribution.TYPE;
    }

    @Override
    public Contribution find(UUID id) {
        return list.readable(id);
    }

    @Override
    public Contribution lock(UUID id) {
        return list.lock(Target.of(id));
    }

    @Override
    public UUID initiative(Contribution pledge) {
        return pledge.initiative();
    }

    @Override
    public String title(Contribution pledge) {
        return form.title(pledge);
    }

    @Override
    public String pagePattern() {
        return "/contributions/{id}";
    }

    @Override
    public String page(Contribution pledge) {
        return pledge.page();
    }

    /** A withdrawn pledge can be annulled too, which also removes it from the statements of earlier periods. */
    @Override
    public Permission permission(Contribution pledge) {
        return team.permission(pledge.initiative())
                .and(closedYearGuard.permission(pledge.initiative(), pledge.day(), pledge.expectedOn()));
    }

    @Override
    public Permission correctionPermission(Contribution pledge) {
        return pledge.active(Permission.granted());
    }

    @Override
    public ChangeLog changes(Contribution pledge) {
        return ChangeLog.ofInitiative(
                        pledge.initiative(),
                        FinanceAuditEvents.CONTRIBUTION_CORRECTED,
                        SharedAuditEvents.CONTRIBUTION_RESCHEDULED,
                        FinanceAuditEvents.CONTRIBUTION_AMENDED,
                        FinanceAuditEvents.APPLICATION_AWARDED,
                        FinanceAuditEvents.APPLICATION_REFUSED,
                        FinanceAuditEvents.CONTRIBUTION_WRITTEN_OFF)
                .about(pledge.id());
    }

    @Override
    public void requireAnnullable(Contribution pledge) {
        refuse("problem.contribution-has-movements", pledge, it -> true);
        edits.requireDispensable(pledge);
    }

    @Override
    public void annul(Contribution pledge, String grounds) {
        requireAnnullable(pledge);
        closedYearGuard.announce(pledge.initiative(), grounds, pledge.day(), pledge.expectedOn());
        annulments.add(type(), pledge.id(), grounds, null, auditLog.annulled(pledge));

        mistakenContributorRemoval.remove(pledge.initiative(), pledge.organisation(), grounds);
        director.changed(pledge.initiative(), false, title(pledge), pledge.page());
    }

    @Override
    public TaskForms.PreparedForm form(Contribution pledge) {

        return form.of(pledge);
    }

    @Override
    public UUID correct(Contribution before, FormInput input, String grounds) {
        RecordContributionForm typed = input.validate(RecordContributionForm.class, contributorResolver::check);
        UUID organisation = typed.contributor().strip().equals(before.contributor())
                ? before.organisation()
                : contributorResolver.resolve(before.initiative(), typed.contributor());
        // As in a new pledge, an empty date means the day on which it was recorded.
        LocalDate pledgedOn = typed.pledgedOn() == null && before.pledgedOn() != null
                ? calendar.dayOf(before.promisedAt())
                : typed.pledgedOn();
        // A chamber's copy of the form may not ask about applications.
        LocalDate decisionDue =
                input.form().schema().field("applied").isPresent() ? typed.decisionDue() : before.decisionDue();
        PledgeTerms terms = typed.by(organisation)
                .usable(before.from(), before.until())
                .on(pledgedOn)
                .appliedFor(decisionDue);
        if (terms.equals(PledgeTerms.of(before))) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        check(before, terms);
        LocalDate day = Objects.requireNonNullElse(terms.pledgedOn(), before.day());
        closedYearGuard.announce(
                before.initiative(),
                grounds,
                before.day(),
                before.expectedOn(),
                day,
                Objects.requireNonNullElse(terms.due(), day));
        table.change(before.id(), terms);
        table.redate(before.id(), terms.pledgedOn());
        Contribution after = edits.record(before, PledgeChange.Kind.CORRECTED, BigDecimal.ZERO, grounds);
        if (after.amount().compareTo(before.amount()) != 0) {
            entryWarnings.checkPledge(after.initiative(), after.id(), after.amount(), after.currency());
        }
        if (!organisation.equals(before.organisation())) {
            mistakenContributorRemoval.remove(before.initiative(), before.organisation(), grounds);
        }
        director.changed(before.initiative(), true, title(before), before.page());
        return before.id();
    }

    private void check(Contribution before, PledgeTerms terms) {
        if (terms.applied() && (before.hasReceipts() || before.writtenOff().signum() > 0)) {
            throw before.noApplication();
        }
        if (!terms.currency().equals(before.currency())) {
            refuse("problem.contribution-currency", before, it -> true);
        }
        if (!terms.organisation().equals(before.organisation())) {
            refuse(
                    "problem.contribution-transferred",
                    before,
                    it -> entries.counterpart(it).isPresent());
        }
        LocalDate pledgedOn = terms.pledgedOn();
        if (pledgedOn != null && !pledgedOn.equals(before.pledgedOn())) {
            refuse(
                    "problem.contribution-earlier-movements",
                    before,
                    it -> it.day().isBefore(pledgedOn));
        }
        if (!Objects.equals(pledgedOn, before.pledgedOn()) || !Objects.equals(terms.due(), before.due())) {
            entryWarnings.checkDates(pledgedOn, terms.due());
        }
        if (terms.amount().compareTo(before.writtenOff()) < 0) {
            throw new StateConflict("problem.contribution-below-write-off", before.writtenOff(), before.currency());
        }
        if (!before.cash() && terms.amount().compareTo(before.received()) < 0) {
            refuse("problem.contribution-below-received", before, LedgerEntry::receipt);
        }
    }

    private void refuse(String problem, Contribution pledge, Predicate<LedgerEntry> inTheWay) {
        List<Dependent> found = titles.dependents(
                entries.of(List.of(pledge.id()), List.of()).stream().filter(inTheWay));
        if (!found.isEmpty()) {
            throw new DependentRecords(problem, found);
        }
    }
}
