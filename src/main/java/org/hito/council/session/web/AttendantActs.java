package org.hito.council.session.web;

import java.util.UUID;
import org.hito.council.session.InviteGuest;
import org.hito.council.session.SendApologies;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.springframework.stereotype.Component;

/** Guests and apologies, the same for page and interface. */
@Component
class AttendantActs {

    private static final int LONGEST_GUEST = 200;

    private final InviteGuest invite;
    private final SendApologies apologies;
    private final FormSubmission submission;

    AttendantActs(InviteGuest invite, SendApologies apologies, FormSubmission submission) {
        this.invite = invite;
        this.apologies = apologies;
        this.submission = submission;
    }

    void invite(UUID session, int number, SentAttendance sent) {
        Act act = submission.act("invite-guest", sent.others());
        String name = act.words("name", sent.name(), LONGEST_GUEST);
        act.refuseIfInvalid();
        invite.execute(session, number, name);
    }

    void takeBack(UUID session, UUID guest) {
        invite.takeBack(session, guest);
    }

    void excuse(UUID session, SentAttendance sent) {
        Act act = submission.act("send-apologies", sent.others());
        String grounds = act.groundsIfAny(sent.grounds());
        act.refuseIfInvalid();
        apologies.execute(session, Boolean.TRUE.equals(sent.comes()), grounds);
    }
}
