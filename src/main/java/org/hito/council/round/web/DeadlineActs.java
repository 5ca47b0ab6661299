package org.hito.council.round.web;

import java.time.LocalDate;
import java.time.LocalTime;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.SetDeadline;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Ids;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.springframework.stereotype.Component;

/** Reads when a written vote is to close, the same for page and interface. */
@Component
class DeadlineActs {

    private static final String ACT = "set-deadline";

    private final RoundAccess access;
    private final SetDeadline set;
    private final FormSubmission submission;
    private final CommunityCalendar calendar;

    DeadlineActs(RoundAccess access, SetDeadline set, FormSubmission submission, CommunityCalendar calendar) {
        this.access = access;
        this.set = set;
        this.submission = submission;
        this.calendar = calendar;
    }

    Round round(String id) {
        return access.visible(Ids.of(id));
    }

    void set(Round round, SentDeadline sent) {
        Act act = submission.act(ACT, sent.others());
        LocalDate day = act.day("date", sent.date(), calendar);
        LocalTime time = act.timeIfAny("time", sent.time(), "17:00");
        act.refuseIfInvalid();
        set.execute(round.id(), time == null ? calendar.endOf(day) : calendar.at(day, time));
    }
}
