package org.hito.firms.event.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.firms.event.GuestNotifier;
import org.springframework.stereotype.Component;

/** Sends the invitations to a firm event. */
@Component
class InviteFirmsDelegate implements JavaDelegate {

    private final GuestNotifier guestNotifier;

    InviteFirmsDelegate(GuestNotifier guestNotifier) {
        this.guestNotifier = guestNotifier;
    }

    @Override
    public void execute(DelegateExecution execution) {
        guestNotifier.invite(UUID.fromString(execution.getProcessBusinessKey()));
    }
}
