package org.hito.identity.invitation;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.AccountMail;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.IdentitySettings;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.SeatsToFill;
import org.hito.identity.SecretToken;
import org.hito.identity.account.PeopleRegister;
import org.hito.platform.Secret;
import org.hito.platform.list.ListSource;
import org.hito.platform.list.SqlSource;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Lists and sends invitations to new users. Inviting creates an account with roles, an optional council seat and a
 * one-time link. The link is sent by mail; without a mail server or an address, the administrator hands it over.
 */
@Component
public class PersonInvitations {

    private final InvitationTable table;
    private final InvitationRules rules;
    private final Usernames usernames;
    private final PeopleRegister register;
    private final People people;
    private final ObjectProvider<SeatsToFill> seats;
    private final AccountMail mail;
    private final AuditLog auditLog;
    private final IdentitySettings settings;
    private final Clock clock;

    PersonInvitations(
            InvitationTable table,
            InvitationRules rules,
            Usernames usernames,
            PeopleRegister register,
            People people,
            ObjectProvider<SeatsToFill> seats,
            AccountMail mail,
            AuditLog auditLog,
            IdentitySettings settings,
            Clock clock) {
        this.table = table;
        this.rules = rules;
        this.usernames = usernames;
        this.register = register;
        this.people = people;
        this.seats = seats;
        this.mail = mail;
        this.auditLog = auditLog;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * @param seat a vacant seat for the person, or null
     * @param language the language of this and later mails, es or en; null for Spanish
     */
    public record NewInvitation(
            String displayName,
            String email,
            Set<Role> roles,
            @Nullable UUID seat,
            @Nullable String language) {}

    /** @param path the page on which the invitation is accepted; null if the link was mailed */
    @Schema(name = "Sent")
    public record IssuedInvitation(
            UUID person, String username, @Secret @Nullable String path, Instant expiresAt) {}

    /** Whether links go by mail. */
    public boolean byMail() {
        return mail.enabled();
    }

    public List<SeatsToFill.VacantSeat> vacantSeats() {
        people.require(Role.ADMINISTRATOR);
        return rules.vacantSeats();
    }

    /** Newest first. */
    public PageOf<Invitation> page(@Nullable String after, int limit) {
        return readable().page(after, limit).with(this::withDelivery);
    }

    /** The same invitations for the list page. */
    public ListSource<Invitation> source() {
        return readable().with(this::withDelivery);
    }

    private SqlSource<Invitation> readable() {
        if (!people.current().has(Role.AUDITOR)) {
            people.require(Role.ADMINISTRATOR);
        }
        return table.source();
    }

    /** The invitation of a person, in any state. The caller checks who may read it. */
    public Optional<Invitation> find(UUID person) {
        return table.of(person);
    }

    /** The invitation of a person who has not accepted it yet, for administrators. */
    public Optional<Invitation> unanswered(UUID person) {
        people.require(Role.ADMINISTRATOR);
        return withDelivery(table.of(person).stream().toList()).stream()
                .filter(it -> it.state() == Invitation.State.WAITING || it.state() == Invitation.State.EXPIRED)
                .findFirst();
    }

    private List<Invitation> withDelivery(List<Invitation> invitations) {
        Map<UUID, Instant> rejected =
                mail.rejected(invitations.stream().map(Invitation::person).toList());
        return invitations.stream()
                .map(it -> it.state() == Invitation.State.WAITING
                                && it.mailed()
                                && !rejected.getOrDefault(it.person(), Instant.MIN)
                                        .isBefore(it.madeAt())
                        ? it.withRejectedMail()
                        : it)
                .toList();
    }

    public IssuedInvitation invite(NewInvitation request) {
        rules.check(request).enforce();
        UUID seat = request.seat();
        UUID person = register.add(new PeopleRegister.NewPerson(
                usernames.free(request.displayName(), request.email()),
                request.displayName(),
                request.email(),
                rules.rolesWith(request)));
        if (seat != null) {
            seats.forEach(it -> it.assign(seat, person));
        }
        return send(person, request.email().isBlank(), request.language());
    }

    Invitation open(UUID person) {
        Invitation invitation = table.of(person).orElseThrow(() -> new NotFound("problem.invitation-not-found"));
        if (!invitation.open()) {
            throw StateConflict.harmless("problem.invitation-taken-up");
        }
        return invitation;
    }

    IssuedInvitation send(UUID id, boolean byHand, @Nullable String language) {
        PersonView person = people.find(id).orElseThrow();
        PersonView by = people.current();
        String token = SecretToken.random();
        Instant expires = clock.instant().plus(settings.invitationLifetime());
        boolean mailed = mail.enabled() && !byHand;
        mail.discardUnsent(id);
        table.put(id, token, by.id(), expires, mailed);
        auditLog.record(entry(IdentityAuditEvents.PERSON_INVITED, person.displayName(), id)
                .with("until", expires.toString()));
        String path = "/invitation?token=" + token;
        if (mailed) {
            mail.write(
                    id,
                    language == null ? null : Locale.forLanguageTag(language),
                    "identity.invitation.letter",
                    Map.of(
                            "by",
                            by.displayName(),
                            "username",
                            person.username(),
                            "linkDays",
                            String.valueOf(
                                    Math.max(1, settings.invitationLifetime().toDays()))),
                    path);
        }
        return new IssuedInvitation(id, person.username(), mailed ? null : path, expires);
    }

    static AuditEntry entry(String event, String name, UUID person) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with("person", person.toString())
                .with("name", name);
    }
}
