package org.hito.identity.invitation;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.Role;
import org.hito.identity.SeatsToFill;
import org.hito.identity.person.PersonRules;
import org.hito.platform.text.NameNormaliser;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Validates a new invitation. */
@Component
public class InvitationRules {

    private final PersonRules rules;
    private final JdbcClient jdbc;
    private final ObjectProvider<SeatsToFill> seats;

    InvitationRules(PersonRules rules, JdbcClient jdbc, ObjectProvider<SeatsToFill> seats) {
        this.rules = rules;
        this.jdbc = jdbc;
        this.seats = seats;
    }

    public List<SeatsToFill.VacantSeat> vacantSeats() {
        return seats.stream().flatMap(it -> it.vacant().stream()).toList();
    }

    /** Includes closed accounts, so that an exported list of people invites nobody again. */
    public Set<String> accountNames() {
        return jdbc.sql("SELECT display_name FROM person")
                .query((row, n) -> NameNormaliser.of(row.getString(1)))
                .set();
    }

    /** Those of these lower-case email addresses that any account has, even that of a withdrawn invitation. */
    public Set<String> usedAddresses(Collection<String> emails) {
        return Set.copyOf(jdbc.sql("SELECT DISTINCT lower(email) FROM person WHERE lower(email) = ANY (?)")
                .param(emails.toArray(String[]::new))
                .query(String.class)
                .list());
    }

    /** The requested roles, plus the role that the chosen team place requires. */
    Set<Role> rolesWith(PersonInvitations.NewInvitation request) {
        return Stream.concat(
                        request.roles().stream(),
                        vacantSeats().stream()
                                .filter(it -> it.id().equals(request.seat()))
                                .flatMap(it -> Stream.ofNullable(it.needs())))
                .collect(Collectors.toSet());
    }

    PersonRules.Check check(PersonInvitations.NewInvitation request) {
        PersonRules.Check check = rules.check()
                .displayName(request.displayName())
                .newEmail(request.email().isBlank() ? null : request.email().strip())
                .roles(request.roles());
        UUID seat = request.seat();
        if (seat != null) {
            if (request.roles().stream().anyMatch(Set.of(Role.ADMINISTRATOR, Role.AUDITOR)::contains)) {
                check.refuse("seat", "hidden");
            } else if (vacantSeats().stream().noneMatch(it -> it.id().equals(seat))) {
                check.refuse("seat", "option");
            }
        }
        return check;
    }
}
