package org.hito.creation.step;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.PhaseContributions;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/**
 * Prevents a correction or a rework from reducing a pledged contribution below the money already received for it. The pledge may still
 * grow. A row of phase III can still be removed if that restores a pledge of phase I, which keeps the receipts.
 */
@Component
public class ReceivedMoneyRule {

    private final Contributions contributions;
    private final PhaseContributions phases;
    private final ParticipantRegister register;

    ReceivedMoneyRule(Contributions contributions, PhaseContributions phases, ParticipantRegister register) {
        this.phases = phases;
        this.contributions = contributions;
        this.register = register;
    }

    /** The pledge in a form row. Contributions are matched by contributor, purpose and currency. */
    public record Promised(String contributor, String purpose, String currency, BigDecimal amount) {

        private boolean matches(Contribution it) {
            return purpose.equals(it.purpose()) && currency.equals(it.currency());
        }
    }

    /**
     * Permission to replace the earlier rows with new ones.
     *
     * @param form the form that recorded them
     */
    public Permission permission(
            UUID initiative, String form, Collection<Promised> before, Collection<Promised> after) {
        List<Promised> changed =
                before.stream().filter(it -> !after.contains(it)).toList();
        if (changed.isEmpty()) {
            return Permission.granted();
        }
        List<Contribution> moved = contributions.of(initiative).stream()
                .filter(it -> it.toldBy().equals(form) && hasMoved(it))
                .filter(it -> matchingRow(initiative, changed, it).isPresent())
                .filter(it -> matchingRow(initiative, after, it)
                        .map(now -> now.amount().compareTo(it.fulfilled().min(it.amount())) < 0)
                        .orElseGet(() -> !phases.restorable(initiative).contains(it.id())))
                .toList();
        return Permission.granted().unless(moved.stream().findFirst(), ReceivedMoneyRule::rejection);
    }

    private Optional<Promised> matchingRow(UUID initiative, Collection<Promised> rows, Contribution contribution) {
        return rows.stream()
                .filter(it -> it.matches(contribution))
                .filter(it -> register.resolve(initiative, it.contributor())
                        .filter(contribution.organisation()::equals)
                        .isPresent())
                .findFirst();
    }

    /** Whether users have recorded money movements other than those from the form itself. */
    private boolean hasMoved(Contribution contribution) {
        return contributions.movements(contribution.id()).stream()
                .anyMatch(it -> !it.toldBy().equals(contribution.toldBy()));
    }

    private static StateConflict rejection(Contribution it) {
        return new StateConflict("problem.correction-money", it.contributor(), it.fulfilled(), it.currency());
    }
}
