package org.hito.firms.own;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.firms.encounter.EncounterKind;
import org.hito.firms.encounter.EncounterStatus;
import org.hito.firms.encounter.GuestStanding;
import org.jspecify.annotations.Nullable;

/**
 * An encounter to which a firm is invited, as the firm itself reads it.
 *
 * @param summary why it does not take place, or null
 * @param standing what the firm has answered, if it has
 * @param who comes for it, in its own words
 * @param wish what it looks for or offers there
 * @param question by which it says whether it comes, as often as it changes its mind; null once nobody waits for it
 */
public record OwnEncounter(
        UUID id,
        UUID initiative,
        String initiativeName,
        EncounterKind kind,
        String name,
        LocalDate firstDay,
        LocalDate lastDay,
        String place,
        EncounterStatus status,
        @Nullable String summary,
        GuestStanding standing,
        @Nullable String who,
        @Nullable String wish,
        List<Met> meetings,
        @Nullable UUID question) {

    /**
     * Whom it meets.
     *
     * @param turn in which of the turns of the day, from 1
     */
    @Schema(name = "OwnMeeting")
    public record Met(int turn, String firm) {}
}
