package org.hito.council.condition;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.ItemKind;
import org.hito.council.item.LapseConsequence;
import org.hito.council.round.ConditionStatus;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * A condition that a council attached to an approval, with its current status. A lapsed condition that froze a
 * project's money stays outstanding until it is met late, waived or made obsolete, which also releases the money.
 *
 * @param title of the matter that was approved with this condition
 * @param bodyName of the body that set it
 * @param owner the person who has to meet it
 * @param evidence the latest evidence, or null
 * @param grounds the reason for the latest return, extension or waiver, or null
 * @param settled when it ended, or null; a lapse counts as an end until late evidence is submitted
 * @param extensions how often the chair extended it
 * @param motion the pending matter that asks the body to waive or extend it, or null
 * @param lapsed when its due date passed without it being met, or null
 */
public record TrackedCondition(
        UUID id,
        UUID round,
        UUID item,
        ItemKind kind,
        String title,
        UUID body,
        String bodyName,
        @Nullable UUID initiative,
        @Nullable Phase phase,
        String text,
        LocalDate due,
        UUID owner,
        ConditionStatus status,
        Instant setAt,
        @Nullable Evidence evidence,
        @Nullable String grounds,
        @Nullable Settled settled,
        int extensions,
        @Nullable UUID motion,
        @Nullable Instant lapsed) {

    /** @param documents ids of files of its initiative */
    public record Evidence(String text, List<String> documents, UUID by, Instant at) {}

    /** @param by null where time or the end of the initiative settled it */
    public record Settled(@Nullable UUID by, Instant at) {}

    /** Whether the condition still needs action. */
    public boolean asked() {
        return status.pending() || (status == ConditionStatus.LAPSED && stopsMoney());
    }

    /** Whether its owner may submit evidence now. */
    boolean toBeMet() {
        return asked() && status != ConditionStatus.SHOWN;
    }

    boolean stopsMoney() {
        return LapseConsequence.of(kind) == LapseConsequence.STOP_MONEY;
    }

    public boolean late(LocalDate today) {
        return asked() && due.isBefore(today);
    }
}
