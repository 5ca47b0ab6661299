package org.hito.admin.invitation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportKind;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.invitation.Invitation;
import org.hito.identity.invitation.PersonInvitations;
import org.hito.identity.invitation.WithdrawPersonInvitation;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Withdraws the invitations that were sent from an uploaded list of people, when that import is annulled. People who
 * have already accepted keep their accounts.
 */
@Component
class InvitationReversal implements ImportReversal {

    static final String KIND = "people";
    static final String TYPE = "invitation";

    private final PersonInvitations invitations;
    private final Commands commands;

    InvitationReversal(PersonInvitations invitations, Commands commands) {
        this.invitations = invitations;
        this.commands = commands;
    }

    @Bean
    static ImportKind peopleImports(People people) {
        return new ImportKind(
                KIND,
                it -> people.current().has(Role.ADMINISTRATOR)
                        || people.current().has(Role.AUDITOR),
                it -> people.permission(Role.ADMINISTRATOR),
                it -> "/invitations/lists");
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<UUID, KeptReason> kept = new HashMap<>();
        for (ImportItem item : items) {
            Invitation.State state =
                    invitations.find(item.record()).map(Invitation::state).orElse(Invitation.State.WITHDRAWN);
            if (state == Invitation.State.TAKEN_UP) {
                kept.put(item.record(), KeptReason.USED);
            } else if (state != Invitation.State.WITHDRAWN) {
                commands.run(WithdrawPersonInvitation.class, Target.of(item.record()));
            }
        }
        return kept;
    }

    @Override
    public Optional<Link> link(UUID person) {
        return invitations.find(person).map(it -> new Link(it.displayName(), "/invitations"));
    }
}
