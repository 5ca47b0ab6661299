package org.hito.firms.event;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;
import org.hito.firms.need.Need;

/**
 * A planned meeting of two firms at a firm event.
 *
 * @param turn the time slot, from 1; a firm has at most one meeting per slot
 * @param why the planner's reason, if any
 */
@Schema(name = "EncounterMeeting")
public record Meeting(int turn, Need.Firm one, Need.Firm other, String why) {

    public boolean has(UUID firm) {
        return one.id().equals(firm) || other.id().equals(firm);
    }
}
