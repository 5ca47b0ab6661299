package org.hito.firms.portal;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.firms.event.EncounterKind;
import org.hito.firms.event.FirmEventStatus;
import org.hito.firms.event.GuestStatus;
import org.jspecify.annotations.Nullable;

/**
 * A firm event as an invited firm sees it.
 *
 * @param summary why it was called off, or null
 * @param standing the firm's reply, if any
 * @param who who attends for the firm, as it wrote
 * @param wish what it seeks or offers there
 * @param question the question through which it replies or changes its reply; null once replies are closed
 */
@Schema(name = "OwnEncounter")
public record OwnFirmEvent(
        UUID id,
        UUID initiative,
        String initiativeName,
        EncounterKind kind,
        String name,
        LocalDate firstDay,
        LocalDate lastDay,
        String place,
        FirmEventStatus status,
        @Nullable String summary,
        GuestStatus standing,
        @Nullable String who,
        @Nullable String wish,
        List<OwnMeeting> meetings,
        @Nullable UUID question) {

    /**
     * A planned meeting with another firm.
     *
     * @param turn the time slot, from 1
     */
    @Schema(name = "OwnMeeting")
    public record OwnMeeting(int turn, String firm) {}
}
