package org.hito.organisation.contact;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.identity.FirmNames.Firm;
import org.hito.identity.account.FirmAccounts;
import org.hito.identity.account.PasswordChange;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Gives a firm's contact person an account that shows only the firm's own data. The link for setting a password is sent
 * by mail. If mail is off, the page shows the link once instead.
 */
@CommandRoute(
        name = "invite-contact",
        summary = "Give a contact an account for the organisation's own data, or a new link to it",
        page = "/contacts/{id}/invitation",
        operation = "contact_invite",
        status = HttpStatus.CREATED,
        customPage = true)
public class InviteContact implements ButtonCommand<Contact, InviteContact.Invitation> {

    /**
     * A one-time invitation.
     *
     * @param path the page on which the person sets a password; null if the link was mailed
     */
    public record Invitation(Contact contact, @Nullable String path, Instant expiresAt) {}

    private final ContactTable table;
    private final FirmAccounts accounts;
    private final Organisations organisations;
    private final InitiativeAccess access;
    private final ContactMail mail;

    InviteContact(
            ContactTable table,
            FirmAccounts accounts,
            Organisations organisations,
            InitiativeAccess access,
            ContactMail mail) {
        this.table = table;
        this.accounts = accounts;
        this.organisations = organisations;
        this.access = access;
        this.mail = mail;
    }

    /** Whether the current user directs an initiative in which the organisation takes part. */
    public boolean invites(Organisation organisation) {
        return organisations.initiatives(organisation).stream().anyMatch(this::directs);
    }

    private boolean directs(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR).isGranted();
    }

    @Override
    public Permission permission(Contact contact) {
        return Permission.granted()
                .unless(
                        !invites(organisations.get(contact.organisation())),
                        () -> new NotAllowed("problem.contact-invited-by-director"));
    }

    /** A contact who already has an account gets a new link, even if the account was closed. */
    @Override
    public Invitation execute(Contact contact) {
        UUID id = contact.id();
        ContactPerson person = contact.person();
        if (person == null) {
            throw StateConflict.harmless("problem.contact-withdrawn");
        }
        if (contact.purpose() == ContactPurpose.NEWS) {
            throw new StateConflict("problem.contact-for-news");
        }
        if (!contact.acceptsMail()) {
            throw new StateConflict("problem.contact-without-mail");
        }
        String firm = organisations.name(contact.organisation());
        UUID account = contact.account();
        if (account == null) {
            account = accounts.open(new Firm(contact.organisation(), firm), person.name(), person.mail());
            table.assignAccount(id, account);
        }
        PasswordChange.Link link = accounts.link(account);
        if (mail.canSend()) {
            mail.write(contact, "actor.invitation", Map.of("firm", firm), link.path());
        }
        return new Invitation(table.get(id), mail.canSend() ? null : link.path(), link.expiresAt());
    }
}
