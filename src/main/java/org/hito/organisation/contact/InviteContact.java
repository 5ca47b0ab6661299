package org.hito.organisation.contact;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.identity.FirmAccounts;
import org.hito.identity.FirmNames.Firm;
import org.hito.identity.PasswordChange;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.NotAllowed;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * The director of an initiative gives a contact of one of its firms an account that shows what is the firm's own, and nothing else.
 * The link to it goes by mail; where none leaves, whoever invites hands it over.
 */
@Component
public class InviteContact {

    /**
     * An invitation that can be taken up once.
     *
     * @param path of the page where the person sets a password, null where a mail tells it
     */
    public record Invitation(Contact contact, @Nullable String path, Instant expiresAt) {}

    private final ContactTable table;
    private final Contacts contacts;
    private final ContactAccounts ending;
    private final FirmAccounts accounts;
    private final Organisations organisations;
    private final InitiativeAccess access;
    private final ContactMail mail;

    InviteContact(
            ContactTable table,
            Contacts contacts,
            ContactAccounts ending,
            FirmAccounts accounts,
            Organisations organisations,
            InitiativeAccess access,
            ContactMail mail) {
        this.table = table;
        this.contacts = contacts;
        this.ending = ending;
        this.accounts = accounts;
        this.organisations = organisations;
        this.access = access;
        this.mail = mail;
    }

    /** Whether the acting person may, for any contact of it. */
    public boolean invites(Organisation organisation) {
        return organisations.initiatives(organisation).stream().anyMatch(this::directs);
    }

    private boolean directs(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR).isGranted();
    }

    /** Whoever was invited before gets another link, also after the account was closed. */
    @Transactional
    public Invitation invite(UUID id) {
        Contact contact = mine(id);
        ContactPerson person = contact.person();
        if (person == null) {
            throw StateMoved.slip("problem.contact-withdrawn");
        }
        if (contact.purpose() == ContactPurpose.NEWS) {
            throw new StateMoved("problem.contact-for-news");
        }
        String firm = organisations.name(contact.organisation());
        UUID account = contact.account();
        if (account == null) {
            account = accounts.open(new Firm(contact.organisation(), firm), person.name(), person.mail());
            table.give(id, account);
        }
        PasswordChange.Link link = accounts.link(account);
        if (mail.leaves()) {
            mail.write(contact, "actor.invitation", Map.of("firm", firm), link.path());
        }
        return new Invitation(table.get(id), mail.leaves() ? null : link.path(), link.expiresAt());
    }

    /** The person no longer gets in; the consent stays. */
    @Transactional
    public Contact end(UUID id) {
        Contact contact = mine(id);
        if (contact.account() == null) {
            throw new StateMoved("problem.contact-without-account");
        }
        ending.end(contact);
        return contact;
    }

    private Contact mine(UUID id) {
        Organisation organisation = organisations.get(contacts.get(id).organisation());
        if (!invites(organisation)) {
            throw new NotAllowed("problem.contact-invited-by-director");
        }
        return Objects.requireNonNull(table.lock(id));
    }
}
