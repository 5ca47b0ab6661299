package org.hito.finance.contribution;

import static org.hito.finance.contribution.PhaseContributions.OF_PHASE_ONE;
import static org.hito.finance.contribution.PhaseContributions.OF_PHASE_THREE;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.contribution.FormContributions.Effect;
import org.hito.finance.contribution.FormContributions.Unmatched;
import org.hito.finance.contribution.PledgeMatcher.Match;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.answer.FormEntries;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Stores the money of phases I and III so that each pledge counts once: as itself, or as the cash row that replaces it.
 *
 * <p>A pledge without receipts is dropped when it is replaced, and recorded anew when it is restored, so that the statements of
 * earlier periods stay as they were. A contribution with receipts is never dropped. It passes to the other form and takes its
 * terms from that day on.
 */
@Component
class PledgeReplacements {

    /** A row and a pledge that both have receipts are different money. */
    private static final PledgeMatcher<FormPledge> MATCHER = new PledgeMatcher<>(
            it -> it.terms().purpose(),
            it -> it.terms().amount(),
            (pledge, row) -> pledge.isSameCash(row) && !(pledge.hasReceipts() && row.hasReceipts()));

    private final Contributions contributions;
    private final FormContributions listed;
    private final ContributionTable table;
    private final PhaseOnePledges phaseOne;
    private final PledgeReplacementWarnings warnings;
    private final FormEntries entries;
    private final CommunityCalendar calendar;

    PledgeReplacements(
            Contributions contributions,
            FormContributions listed,
            ContributionTable table,
            PhaseOnePledges phaseOne,
            PledgeReplacementWarnings warnings,
            FormEntries entries,
            CommunityCalendar calendar) {
        this.contributions = contributions;
        this.listed = listed;
        this.table = table;
        this.phaseOne = phaseOne;
        this.warnings = warnings;
        this.entries = entries;
        this.calendar = calendar;
    }

    void syncPhaseOne(UUID initiative, Collection<PledgeTerms> submitted, Effect effect) {
        List<FormPledge> rows = storedRows(initiative);
        if (rows.isEmpty()) {
            listed.sync(initiative, null, OF_PHASE_ONE, submitted, effect);
            return;
        }
        Unmatched unmatched = listed.updateListed(initiative, null, OF_PHASE_ONE, submitted, effect);
        listed.dropUnused(unmatched.stored());
        List<FormPledge> absent =
                unmatched.rows().stream().map(FormPledge::notStored).toList();
        CarriedPledges carried = CarriedPledges.stored(entries, initiative);
        new Reconciliation(initiative, absent, rows, List.of()).run(match(absent, rows, carried), carried);
    }

    /** @param purposesById those of the cash rows, by the id of each row that has one */
    void syncPhaseThree(
            UUID initiative, Collection<PledgeTerms> submitted, Map<String, String> purposesById, Effect effect) {
        List<FormPledge> replaced = new ArrayList<>(phaseOne.replaced(initiative));
        List<Match<FormPledge>> before = storedMatches(initiative, replaced);
        removeRecordedAgain(initiative, replaced, before);
        Unmatched unmatched = listed.updateListed(initiative, null, OF_PHASE_THREE, submitted, effect);
        List<FormPledge> rows = Stream.concat(
                        storedRows(initiative).stream()
                                .filter(row -> unmatched.stored().stream().noneMatch(row::isStoredAs)),
                        unmatched.rows().stream().map(FormPledge::notStored))
                .toList();
        new Reconciliation(initiative, replaced, rows, unmatched.stored())
                .run(before, new CarriedPledges(purposesById));
    }

    /** The contributions of phase III that replace a pledge which covers their receipts. */
    Set<UUID> restorable(UUID initiative) {
        return storedMatches(initiative, phaseOne.replaced(initiative)).stream()
                .filter(it -> stored(it.row())
                                .fulfilled()
                                .compareTo(it.pledge().terms().amount())
                        <= 0)
                .map(it -> stored(it.row()).id())
                .collect(Collectors.toSet());
    }

    /**
     * @param dropped pledges that no longer count, although no row replaces them and nobody has recorded them again
     * @param doubled pledges with receipts that count beside the row that should replace them
     */
    record Miscounted(List<FormPledge> dropped, List<FormPledge> doubled) {}

    /** What releases up to 0.5.0 left wrong. A row that a user has ended still replaces its pledge. */
    Miscounted miscounted(UUID initiative) {
        List<FormPledge> dropped = new ArrayList<>(phaseOne.replaced(initiative));
        List<FormPledge> paid = phaseOne.counting(initiative).stream()
                .filter(FormPledge::hasReceipts)
                .toList();
        List<FormPledge> rows = storedRows(initiative);
        var matcher = new PledgeMatcher<FormPledge>(MATCHER.purpose(), MATCHER.amount(), FormPledge::isSameCash);
        List<Match<FormPledge>> matches = matcher.match(
                Stream.concat(dropped.stream(), paid.stream()).toList(),
                Stream.concat(
                                rows.stream(),
                                listed.endedByUsers(initiative, null, OF_PHASE_THREE).stream()
                                        .map(FormPledge::of))
                        .toList(),
                CarriedPledges.stored(entries, initiative)::connects);
        removeRecordedAgain(initiative, dropped, matches);
        matches.forEach(it -> dropped.remove(it.pledge()));
        return new Miscounted(
                dropped,
                matches.stream()
                        .filter(it -> paid.contains(it.pledge()) && rows.contains(it.row()))
                        .map(Match::pledge)
                        .toList());
    }

    /** Releases up to 0.5.0 dropped pledges that no row replaces. One that a user has recorded again is not restored. */
    private void removeRecordedAgain(UUID initiative, List<FormPledge> replaced, List<Match<FormPledge>> before) {
        List<FormPledge> lost = new ArrayList<>(replaced);
        before.forEach(it -> lost.remove(it.pledge()));
        if (lost.isEmpty()) {
            return;
        }
        List<FormPledge> byHand = table.of(initiative).stream()
                .filter(it -> it.project() == null
                        && !Set.of(OF_PHASE_ONE, OF_PHASE_THREE).contains(it.toldBy()))
                .map(FormPledge::of)
                .toList();
        MATCHER.match(lost, byHand).stream().filter(it -> !it.guessed()).forEach(it -> replaced.remove(it.pledge()));
    }

    private List<Match<FormPledge>> storedMatches(UUID initiative, List<FormPledge> replaced) {
        return replaced.isEmpty()
                ? List.of()
                : match(replaced, storedRows(initiative), CarriedPledges.stored(entries, initiative));
    }

    /** An application is other money than a pledge, also after its award, unless its row repeats that pledge. */
    private static List<Match<FormPledge>> match(
            List<FormPledge> pledges, List<FormPledge> rows, CarriedPledges carried) {
        BiPredicate<FormPledge, FormPledge> fits = MATCHER.fits()
                .and((pledge, row) -> !row.isApplication()
                        || carried.connects(pledge, row)
                        || pledge.terms().purpose().equals(row.terms().purpose()));
        return new PledgeMatcher<>(MATCHER.purpose(), MATCHER.amount(), fits).match(pledges, rows, carried::connects);
    }

    private List<FormPledge> storedRows(UUID initiative) {
        return table.enteredInForm(initiative, null, OF_PHASE_THREE).stream()
                .map(FormPledge::of)
                .toList();
    }

    private static Contribution stored(FormPledge it) {
        return Objects.requireNonNull(it.stored());
    }

    /** One submission of either form. Pledges and rows leave their lists as they are dealt with. */
    private final class Reconciliation {

        private final UUID initiative;
        private final List<FormPledge> pledges;
        private final List<FormPledge> rows;
        private final List<Contribution> unlisted;

        /**
         * @param absent the pledges of phase I that do not count now. They go first, so that a tie changes nothing
         * @param unlisted the contributions of phase III whose rows are gone
         */
        Reconciliation(UUID initiative, List<FormPledge> absent, List<FormPledge> rows, List<Contribution> unlisted) {
            this.initiative = initiative;
            this.pledges = new ArrayList<>(absent);
            this.pledges.addAll(phaseOne.counting(initiative));
            this.rows = new ArrayList<>(rows);
            this.unlisted = new ArrayList<>(unlisted);
        }

        /** @param before what replaced the absent pledges until now */
        void run(List<Match<FormPledge>> before, CarriedPledges carried) {
            before.stream().filter(it -> listed.isUsed(stored(it.row()))).forEach(this::keepReceipts);
            List<Match<FormPledge>> matches = match(pledges, rows, carried);
            List<Contribution> ended = listed.endedByUsers(initiative, null, OF_PHASE_ONE);
            warnings.check(pledges, rows, matches, carried);
            rows.stream()
                    .filter(row -> row.stored() == null
                            && matches.stream().noneMatch(it -> it.row().equals(row)))
                    .forEach(row -> warnings.checkRevived(row, ended, carried));
            for (Match<FormPledge> it : matches) {
                pledges.remove(it.pledge());
                if (it.pledge().hasReceipts()) {
                    takeOver(stored(it.pledge()), it.row());
                }
            }
            rows.stream()
                    .filter(it -> it.stored() == null)
                    .forEach(it -> contributions.pledge(initiative, null, OF_PHASE_THREE, dated(it, matches)));
            listed.dropUnused(unlisted);
            matches.stream()
                    .filter(it -> it.pledge().stored() != null && !it.pledge().hasReceipts())
                    .forEach(it -> listed.drop(stored(it.pledge()), replacedOn(it, matches)));
            pledges.forEach(this::restore);
        }

        /** A new row replaces a pledge from today on, unless its money arrived earlier or both are entered today, as in an import. */
        private PledgeTerms dated(FormPledge row, List<Match<FormPledge>> matches) {
            boolean replaces = matches.stream()
                    .filter(it -> it.row().equals(row))
                    .map(it -> it.pledge().stored())
                    .anyMatch(it -> it == null || calendar.past(calendar.dayOf(it.promisedAt())));
            return replaces && !row.terms().received() ? row.terms().on(null) : row.terms();
        }

        /** Null for today. What turns out to be an application was never pledged. */
        private @Nullable LocalDate replacedOn(Match<FormPledge> match, List<Match<FormPledge>> matches) {
            if (match.row().terms().applied()) {
                return stored(match.pledge()).day();
            }
            return match.row().stored() == null ? dated(match.row(), matches).pledgedOn() : null;
        }

        /** A row with receipts keeps its pledge. If the row is gone, the pledge gets the receipts. */
        private void keepReceipts(Match<FormPledge> before) {
            Contribution paid = stored(before.row());
            pledges.remove(before.pledge());
            rows.removeIf(it -> it.isStoredAs(paid));
            if (unlisted.removeIf(before.row()::isStoredAs)) {
                pledges.add(0, new FormPledge(before.pledge().terms(), paid));
            }
        }

        private void takeOver(Contribution paid, FormPledge row) {
            rows.remove(row);
            if (row.stored() != null) {
                listed.drop(stored(row), null);
            }
            listed.handOver(paid, OF_PHASE_THREE, row.terms());
        }

        private void restore(FormPledge pledge) {
            Contribution stored = pledge.stored();
            if (stored == null) {
                // Its earlier contribution covers the time until it was replaced.
                contributions.pledge(
                        initiative, null, OF_PHASE_ONE, pledge.terms().on(null));
            } else if (stored.toldBy().equals(OF_PHASE_THREE)) {
                listed.handOver(stored, OF_PHASE_ONE, pledge.terms());
            }
        }
    }
}
