package org.hito.firms.encounter;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;
import org.hito.firms.need.Need;

/**
 * Two firms that should meet.
 *
 * @param turn in which of the turns of the day, from 1: nobody sits at two tables at once
 * @param why in the words of whoever planned it, or nothing
 */
@Schema(name = "EncounterMeeting")
public record Meeting(int turn, Need.Firm one, Need.Firm other, String why) {

    public boolean has(UUID firm) {
        return one.id().equals(firm) || other.id().equals(firm);
    }
}
