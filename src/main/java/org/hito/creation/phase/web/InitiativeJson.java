package org.hito.creation.phase.web;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.DayRange;
import org.hito.initiative.schedule.Outlook;
import org.jspecify.annotations.Nullable;

/**
 * An initiative in the REST API. A user who may see only its name gets id, reference and name.
 *
 * @param director username
 * @param milestones always four, in order
 * @param body id of the deciding body
 * @param annulled it was entered by mistake. Its status is CLOSED
 * @param trial it was only a trial and is in no report. Its status is CLOSED
 */
public record InitiativeJson(
        String id,
        String reference,
        String name,
        @Nullable InitiativeStatus status,
        @Nullable Phase phase,
        @Nullable String director,
        List<MilestoneJson> milestones,
        @Nullable String directorName,
        @Nullable String economicActivity,
        @Nullable String activityName,
        @Nullable String territory,
        @Nullable String body,
        @Nullable Boolean late,
        @Nullable LocalDate heldUntil,
        @Nullable LocalDate launchedOn,
        @Nullable Instant registeredAt,
        @Nullable Instant closedAt,
        @Nullable Boolean demo,
        @Nullable Boolean annulled,
        @Nullable Boolean trial,
        List<MemberJson> team,
        Outlook.@Nullable Launch launch) {

    /**
     * @param round counts submissions, not lapses
     * @param firstPlanned the date planned at the registration
     * @param replanned how often its date has changed since
     * @param inTime whether it was approved by its planned date; null until it is approved, and if that was before the
     *     import
     * @param broughtIn whether it was decided before the initiative was imported
     * @param undocumented whether it has no record of its own. Its dates are then null
     * @param forecast null if it is approved or cannot be forecast
     */
    record MilestoneJson(
            Phase phase,
            MilestoneStatus status,
            int round,
            @Nullable LocalDate planned,
            @Nullable Instant decided,
            @Nullable LocalDate firstPlanned,
            int replanned,
            @Nullable Boolean inTime,
            boolean broughtIn,
            boolean undocumented,
            @Nullable DayRange forecast) {}

    record MemberJson(String role, String username, String displayName) {}
}
