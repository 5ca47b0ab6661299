package org.hito.identity.invitation;

import java.util.Optional;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.account.PasswordChange;
import org.hito.identity.provider.AccountLinked;
import org.hito.platform.problem.NotFound;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Accepts an invitation through its one-time link, with a password or an account at an identity provider. */
@Component
public class AcceptInvitation {

    private final InvitationTable table;
    private final PasswordChange passwords;
    private final People people;

    AcceptInvitation(InvitationTable table, PasswordChange passwords, People people) {
        this.table = table;
        this.passwords = passwords;
        this.people = people;
    }

    /** @throws NotFound if the link is no longer valid */
    public Invitation of(String token) {
        return table.waiting(token).orElseThrow(AcceptInvitation::gone);
    }

    /** Finds an invitation whose link is no longer valid. Empty if the link never existed or was replaced. */
    public Optional<Invitation> ended(String token) {
        return table.byLink(token).filter(it -> it.state() != Invitation.State.WAITING);
    }

    public PersonView byPassword(String token, String password) {
        Invitation invitation = of(token);
        passwords.changeForVerifiedPerson(invitation.person(), password, () -> end(token));
        return people.find(invitation.person()).orElseThrow();
    }

    /** A person who links an external account needs no password, so the invitation counts as accepted. */
    @EventListener
    void joined(AccountLinked event) {
        table.markAccepted(event.person());
    }

    private void end(String token) {
        if (!table.markAccepted(token)) {
            throw gone();
        }
    }

    private static NotFound gone() {
        return new NotFound("problem.invitation-gone");
    }
}
