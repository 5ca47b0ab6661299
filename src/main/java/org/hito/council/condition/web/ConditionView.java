package org.hito.council.condition.web;

import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.LapseConsequence;
import org.hito.council.round.ConditionStatus;
import org.hito.council.round.web.RoundView;
import org.hito.initiative.Phase;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;

/**
 * A condition of a decision, as pages and the REST API show it.
 *
 * @param title of the matter that was approved with this condition
 * @param owner user name of the person who has to meet it
 * @param ownerName that person's display name
 * @param late it is outstanding and past its due date
 * @param asked it still needs action
 * @param lapsed when its due date passed without it being met; a condition that froze money may still be met later
 * @param grounds the reason for the latest return, extension or waiver
 * @param consequence what happens when it lapses
 * @param motion the open round in which the body votes on waiving or extending it; null if there is none, or if the user may not see it
 * @param may the actions that the user may take now: extend, waive, ask
 */
public record ConditionView(
        UUID id,
        String text,
        LocalDate due,
        ConditionStatus status,
        boolean late,
        boolean asked,
        String owner,
        String ownerName,
        UUID round,
        String title,
        RoundView.Named body,
        RoundView.@Nullable Named initiative,
        @Nullable Phase phase,
        OffsetDateTime setAt,
        @Nullable EvidenceView evidence,
        @Nullable String grounds,
        @Nullable SettledView settled,
        @Nullable OffsetDateTime lapsed,
        LapseConsequence consequence,
        @Nullable UUID motion,
        List<String> may) {

    public record EvidenceView(
            String text, List<RoundView.Named> documents, String by, String byName, OffsetDateTime at) {}

    /** @param by user name, null where time or the end of the initiative settled it */
    public record SettledView(@Nullable String by, @Nullable String byName, OffsetDateTime at) {}

    public boolean may(String act) {
        return AsOfTime.read() == null && may.contains(act);
    }
}
