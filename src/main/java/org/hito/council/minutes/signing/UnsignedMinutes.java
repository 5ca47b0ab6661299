package org.hito.council.minutes.signing;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesOnAgenda;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.draft.MinutesDraftService;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.springframework.stereotype.Component;

/** Finds the minutes that have waited too long for the chair's approval or for a signature, for reminders. */
@Component
public class UnsignedMinutes {

    private static final int WORKING_DAYS = 10;

    public record Late(UUID id, LocalDate due) {}

    private final MinutesTable table;
    private final MinutesOnAgenda agenda;
    private final MinutesDraftService drafts;
    private final WorkingDays days;
    private final CommunityCalendar calendar;

    UnsignedMinutes(
            MinutesTable table,
            MinutesOnAgenda agenda,
            MinutesDraftService drafts,
            WorkingDays days,
            CommunityCalendar calendar) {
        this.table = table;
        this.agenda = agenda;
        this.drafts = drafts;
        this.days = days;
        this.calendar = calendar;
    }

    public List<Late> late() {
        return table.unsigned().stream()
                .filter(it -> due(it).isBefore(calendar.today()) && canProceed(it))
                .map(it -> new Late(it.id(), due(it)))
                .toList();
    }

    private LocalDate due(Minutes minutes) {
        Minutes.Approval approval = minutes.approval();
        return days.plus(calendar.dayOf(approval == null ? minutes.draftedAt() : approval.at()), WORKING_DAYS);
    }

    /** A draft is not late while it waits for a session or for the members' comments. */
    private boolean canProceed(Minutes minutes) {
        return minutes.status() != MinutesStatus.DRAFT
                || agenda.approveAlonePermission(minutes)
                        .and(drafts.commentsSettled(minutes, false))
                        .isGranted();
    }
}
