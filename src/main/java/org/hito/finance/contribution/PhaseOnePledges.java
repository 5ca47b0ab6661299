package org.hito.finance.contribution;

import static org.hito.finance.contribution.PhaseContributions.OF_PHASE_ONE;
import static org.hito.finance.contribution.PhaseContributions.OF_PHASE_THREE;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantCommitments;
import org.hito.organisation.register.ParticipantCommitments.StoredCommitment;
import org.hito.workflow.task.answer.FormEntries;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Reads the pledges of phase I, including those that phase III has replaced. Nothing stores a replacement: a pledge is
 * replaced if its commitment is still in the register, it no longer counts, and nobody has withdrawn or annulled it.
 */
@Component
class PhaseOnePledges {

    private final ParticipantCommitments commitments;
    private final Organisations organisations;
    private final ContributionTable table;
    private final PledgeChanges changes;
    private final FormEntries entries;

    PhaseOnePledges(
            ParticipantCommitments commitments,
            Organisations organisations,
            ContributionTable table,
            PledgeChanges changes,
            FormEntries entries) {
        this.commitments = commitments;
        this.organisations = organisations;
        this.table = table;
        this.changes = changes;
        this.entries = entries;
    }

    static boolean isMoney(Commitment it) {
        return it.kind() == CommitmentKind.MONEY && it.amount() != null;
    }

    static PledgeTerms terms(Commitment it, UUID organisation, ContributionSource source) {
        return PledgeTerms.cash(
                organisation,
                source,
                Objects.requireNonNull(it.amount()),
                Objects.requireNonNullElse(it.currency(), PhaseContributions.PESOS),
                it.until(),
                it.description());
    }

    /** The pledges that count, without those that were written off entirely or turned out to be applications. */
    List<FormPledge> counting(UUID initiative) {
        return table.enteredInForm(initiative, null, OF_PHASE_ONE).stream()
                .filter(it -> it.status() != ContributionStatus.WITHDRAWN && !it.applied())
                .map(it -> new FormPledge(lessWriteOffs(it), it))
                .toList();
    }

    /** The pledges that were replaced, with the terms that they get when they are restored. */
    List<FormPledge> replaced(UUID initiative) {
        List<Trace> traces = listed(initiative).stream().map(Trace::new).toList();
        if (traces.isEmpty()) {
            return List.of();
        }
        follow(traces, table.everEntered(initiative, OF_PHASE_ONE, OF_PHASE_THREE));
        Set<UUID> dropped = traces.stream().anyMatch(Trace::isWithdrawn) ? table.droppedByForms(initiative) : Set.of();
        return traces.stream()
                .flatMap(it -> restored(it, dropped).stream())
                .map(FormPledge::notStored)
                .toList();
    }

    private Optional<PledgeTerms> restored(Trace trace, Set<UUID> dropped) {
        Contribution last = trace.last;
        if (last == null) {
            ActorKind kind =
                    organisations.known(trace.commitment.organisation()).kind();
            return Optional.of(trace.terms(ContributionSource.of(kind)));
        }
        boolean replaced = last.toldBy().equals(OF_PHASE_THREE) || (dropped.contains(last.id()) && !last.annulled());
        return Optional.of(trace.termsAfter(last))
                .filter(it -> replaced && it.amount().signum() > 0);
    }

    /** A restored pledge is a new contribution, so it cannot take its write-offs along. */
    private static PledgeTerms lessWriteOffs(Contribution it) {
        return PledgeTerms.of(it)
                .withAmount(it.amount().subtract(it.writtenOff()).max(BigDecimal.ZERO));
    }

    /** Gives each commitment the newest contribution that was made from it. */
    private void follow(List<Trace> traces, List<Contribution> oldestFirst) {
        Map<UUID, Set<String>> earlier =
                changes.earlierTerms(oldestFirst.stream().map(Contribution::id).toList());
        for (Contribution it : oldestFirst) {
            Set<String> before = earlier.getOrDefault(it.id(), Set.of());
            traces.stream()
                    .filter(trace -> trace.leadsTo(it, before))
                    .min(Comparator.comparing(trace -> trace.last != null))
                    .or(() -> before.isEmpty() ? Optional.empty() : changedAndMerged(traces, it, oldestFirst))
                    .ifPresent(trace -> trace.last = it);
        }
    }

    /** Earlier terms are stored as a hash with the organisation's id, so they are not recognised after a merge. */
    private static Optional<Trace> changedAndMerged(List<Trace> traces, Contribution changed, List<Contribution> all) {
        return traces.stream()
                .filter(it -> it.last == null && changed.toldBy().equals(OF_PHASE_ONE))
                .filter(it -> it.commitment.organisation().equals(changed.organisation()))
                .filter(it -> all.stream().noneMatch(other -> it.leadsTo(other, Set.of())))
                .max(Comparator.comparing(it -> it.description().equals(changed.purpose())));
    }

    /** The register can keep more copies of a repeated row than the form has now. */
    private List<StoredCommitment> listed(UUID initiative) {
        List<StoredCommitment> listed = new ArrayList<>();
        for (StoredCommitment it : commitments.of(initiative)) {
            long copies = listed.stream()
                    .filter(other -> other.commitment().equals(it.commitment()))
                    .count();
            if (isMoney(it.commitment()) && (copies == 0 || copies < rowsLike(initiative, it.commitment()))) {
                listed.add(it);
            }
        }
        return listed;
    }

    private long rowsLike(UUID initiative, Commitment commitment) {
        BigDecimal amount = Objects.requireNonNull(commitment.amount());
        return entries.given(initiative, OF_PHASE_ONE).stream()
                .flatMap(it -> it.path("commitments").valueStream())
                .filter(row -> row.path("description").asString("").equals(commitment.description()))
                .filter(row -> row.path("amount").asDecimal(BigDecimal.ZERO).compareTo(amount) == 0)
                .count();
    }

    /** A commitment, followed through the contributions that were dropped and made again for it. */
    private static final class Trace {

        private final StoredCommitment commitment;
        private @Nullable Contribution last;

        Trace(StoredCommitment commitment) {
            this.commitment = commitment;
        }

        String description() {
            return commitment.commitment().description();
        }

        PledgeTerms terms(ContributionSource source) {
            return PhaseOnePledges.terms(commitment.commitment(), commitment.organisation(), source);
        }

        /** A contribution that has passed to phase III holds its row's amount, due date and purpose. */
        PledgeTerms termsAfter(Contribution it) {
            if (it.toldBy().equals(OF_PHASE_ONE)) {
                return lessWriteOffs(it);
            }
            PledgeTerms entered = terms(it.source());
            return PledgeTerms.cash(
                    it.organisation(), it.source(), entered.amount(), it.currency(), entered.due(), entered.purpose());
        }

        boolean isWithdrawn() {
            return last != null && last.withdrawn();
        }

        /** The source is ignored, because it follows from the organisation's kind, which can change. */
        boolean leadsTo(Contribution next, Set<String> earlierTerms) {
            if (last != null && !last.withdrawn() && !last.annulled()) {
                return false;
            }
            String now = PledgeTerms.of(next).terms();
            return Stream.concat(
                            Stream.of(ContributionSource.values()).map(this::terms),
                            Stream.ofNullable(last).map(this::termsAfter))
                    .map(PledgeTerms::terms)
                    .anyMatch(it -> it.equals(now) || earlierTerms.contains(it));
        }
    }
}
