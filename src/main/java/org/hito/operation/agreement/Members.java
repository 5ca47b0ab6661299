package org.hito.operation.agreement;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.organisation.contact.ContactsWithAccount;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.springframework.stereotype.Component;

/**
 * Finds an initiative's member organisations and who may sign the members' agreement for each: its representative on
 * the advisory council, and its contacts who have an account.
 */
@Component
class Members {

    private final ParticipantRegister register;
    private final Organisations organisations;
    private final ContactsWithAccount contacts;
    private final Bodies bodies;
    private final Initiatives initiatives;

    Members(
            ParticipantRegister register,
            Organisations organisations,
            ContactsWithAccount contacts,
            Bodies bodies,
            Initiatives initiatives) {
        this.register = register;
        this.organisations = organisations;
        this.contacts = contacts;
        this.bodies = bodies;
        this.initiatives = initiatives;
    }

    /** The members' names by id, in the order of the participant register. */
    Map<UUID, String> of(UUID initiative) {
        Map<UUID, String> members = new LinkedHashMap<>();
        register.of(initiative).stream()
                .filter(RegisteredParticipant::takesPart)
                .forEach(it -> members.putIfAbsent(it.organisation(), it.actor().name()));
        return members;
    }

    /** The organisation's current member id, following any merge. */
    UUID currentId(Map<UUID, String> members, UUID organisation) {
        return members.containsKey(organisation)
                ? organisation
                : organisations.mergedInto(organisation).orElse(organisation);
    }

    /** The organisation's current name, even if it no longer participates. */
    String name(Map<UUID, String> members, UUID organisation) {
        UUID today = currentId(members, organisation);
        String name = members.get(today);
        return name == null ? organisations.known(today).name() : name;
    }

    /** The members for which a person may sign. */
    Set<UUID> of(UUID initiative, UUID person) {
        Set<UUID> mine = new HashSet<>(contacts.organisationsOf(person, initiative));
        Initiative advised = initiatives.get(initiative);
        if (advised.advisoryBody() != null) {
            bodies.seats(advised.advisoryBody()).stream()
                    .filter(it -> it.heldBy(person) && it.firm() != null)
                    .map(Seat::firm)
                    .forEach(mine::add);
        }
        if (!mine.isEmpty()) {
            mine.retainAll(of(initiative).keySet());
        }
        return mine;
    }

    /** Everyone who may sign for any member. */
    Set<UUID> signers(UUID initiative) {
        Set<UUID> signers = new HashSet<>(contacts.in(initiative).keySet());
        Initiative advised = initiatives.get(initiative);
        if (advised.advisoryBody() != null) {
            bodies.seats(advised.advisoryBody()).stream()
                    .filter(it -> it.holder() != null)
                    .map(Seat::holder)
                    .forEach(signers::add);
        }
        return signers;
    }
}
