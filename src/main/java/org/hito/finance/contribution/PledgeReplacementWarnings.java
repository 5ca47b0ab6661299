package org.hito.finance.contribution;

import java.util.ArrayList;
import java.util.List;
import org.hito.finance.contribution.PledgeMatcher.Match;
import org.hito.organisation.register.Organisations;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.problem.PlausibilityWarnings;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.stereotype.Component;

/** Asks the user when the rows of a form change or replace a pledge in a way that they may not expect. */
@Component
class PledgeReplacementWarnings {

    private final PlausibilityWarnings warnings;
    private final Organisations organisations;
    private final Amounts amounts;

    PledgeReplacementWarnings(PlausibilityWarnings warnings, Organisations organisations, Amounts amounts) {
        this.warnings = warnings;
        this.organisations = organisations;
        this.amounts = amounts;
    }

    void check(
            List<FormPledge> pledges, List<FormPledge> rows, List<Match<FormPledge>> matches, CarriedPledges carried) {
        checkDetached(pledges, rows, matches, carried);
        for (Match<FormPledge> it : matches) {
            List<FormPledge> fitting =
                    pledges.stream().filter(it.row()::isSameCash).toList();
            long competing = rows.stream().filter(it.pledge()::isSameCash).count();
            // Without a change, the same choice was confirmed before.
            boolean changes = it.pledge().stored() != null
                    || fitting.stream()
                                    .filter(pledge -> pledge.stored() == null)
                                    .count()
                            > competing;
            boolean choiceMatters = fitting.size() > competing
                    || (it.guessed() && (fitting.size() > 1 || it.pledge().hasReceipts()) && competing > 1);
            if (changes && choiceMatters && !carried.connects(it.pledge(), it.row())) {
                askWhich(it.pledge().terms(), it.row().terms());
            }
            Contribution stored = it.pledge().stored();
            if (stored != null && it.pledge().hasReceipts()) {
                checkReceived(stored, it.row().terms());
            }
        }
    }

    /** A carried row whose contributor or currency was changed is other money, so its pledge counts as well. */
    private void checkDetached(
            List<FormPledge> pledges, List<FormPledge> rows, List<Match<FormPledge>> matches, CarriedPledges carried) {
        List<FormPledge> left = new ArrayList<>(pledges);
        matches.forEach(it -> left.remove(it.pledge()));
        for (FormPledge pledge : left) {
            rows.stream()
                    .filter(row -> row.stored() == null && carried.connects(pledge, row) && !pledge.isSameCash(row))
                    .findFirst()
                    .ifPresent(row -> warnings.raise(
                            "PLEDGE_NOT_REPLACED",
                            row.terms().purpose(),
                            organisations.name(pledge.terms().organisation()),
                            amounts.of(pledge.terms().amount(), pledge.terms().currency())));
        }
    }

    /** A new row that repeats a withdrawn or annulled pledge. If it is known as carried from it, its user has been asked already. */
    void checkRevived(FormPledge row, List<Contribution> ended, CarriedPledges carried) {
        PledgeTerms terms = row.terms();
        List<FormPledge> same =
                ended.stream().map(FormPledge::of).filter(row::isSameCash).toList();
        if (same.stream().noneMatch(it -> carried.connects(it, row))
                && same.stream()
                        .map(FormPledge::terms)
                        .anyMatch(it -> it.purpose().equalsIgnoreCase(terms.purpose())
                                || it.amount().compareTo(terms.amount()) == 0)) {
            warnings.raise(
                    "SOURCE_ROW_REMOVED",
                    organisations.name(terms.organisation()),
                    new DefaultMessageSourceResolvable("list.source.pledges"));
        }
    }

    void checkLowered(Contribution before, Contribution after) {
        if (after.amount().compareTo(before.amount().min(after.fulfilled())) < 0) {
            warnings.raise(
                    "BELOW_RECEIPTS",
                    after.contributor(),
                    after.purpose(),
                    amounts.of(after.amount(), after.currency()),
                    amounts.of(after.fulfilled(), after.currency()));
        }
    }

    /** The row of an awarded or refused application changes nothing, and its readers would take it for the present state. */
    void askAboutDecided(Contribution it) {
        warnings.raise(
                it.applied() ? "APPLICATION_REFUSED" : "APPLICATION_AWARDED",
                it.contributor(),
                it.purpose(),
                amounts.of(it.amount(), it.currency()));
    }

    /** A pledge with receipts or an award stays when its row is removed. */
    void checkKept(Contribution unlisted) {
        if (unlisted.outstanding().signum() > 0) {
            warnings.raise(
                    "PLEDGE_KEPT",
                    unlisted.contributor(),
                    unlisted.purpose(),
                    amounts.of(unlisted.outstanding(), unlisted.currency()));
        }
    }

    private void askWhich(PledgeTerms pledge, PledgeTerms row) {
        warnings.raise(
                "SEVERAL_PLEDGES",
                organisations.name(row.organisation()),
                row.purpose(),
                amounts.of(row.amount(), row.currency()),
                pledge.purpose(),
                amounts.of(pledge.amount(), pledge.currency()));
    }

    /** A row's status adds no receipt to a contribution that has some. */
    private void checkReceived(Contribution pledge, PledgeTerms row) {
        if (row.received() && pledge.fulfilled().compareTo(row.amount()) < 0) {
            warnings.raise(
                    "PLEDGE_PARTLY_RECEIVED",
                    pledge.contributor(),
                    row.purpose(),
                    amounts.of(row.amount(), row.currency()),
                    amounts.of(pledge.fulfilled(), pledge.currency()));
        }
    }
}
