package org.hito.council.session.officer;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.session.Office;
import org.hito.council.session.Officers;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionWriter;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.springframework.stereotype.Component;

/**
 * Assigns the chair and the secretary of a council session. Logs each change, and reassigns the session's tasks to the
 * new holders.
 */
@Component
public class SessionOfficers {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionAuditWriter auditLog;
    private final SessionProcess process;
    private final People people;

    SessionOfficers(
            SessionAccess access,
            SessionWriter writer,
            SessionAuditWriter auditLog,
            SessionProcess process,
            People people) {
        this.access = access;
        this.writer = writer;
        this.auditLog = auditLog;
        this.process = process;
        this.people = people;
    }

    /** The people who can be named to each office. Before the session begins, that includes members who may yet come. */
    public Map<Office, List<PersonView>> candidates(Session session, List<SessionSeat> seats) {
        List<UUID> members = (session.started() == null
                        ? seats.stream().flatMap(it -> Stream.of(it.holder(), it.substitute()))
                        : OfficerSuccession.present(seats))
                .filter(Objects::nonNull)
                .toList();
        List<UUID> staff = Stream.concat(Stream.of(session.secretary()), access.ownSecretaries(session.body()))
                .toList();
        List<PersonView> all = eligible(session, seats, members, staff);
        return Map.of(
                Office.CHAIR,
                all.stream().filter(it -> members.contains(it.id())).toList(),
                Office.SECRETARY,
                all);
    }

    /** Fills the offices of a locked session that is open, or begins now, for the given attendance. */
    public void assign(Session session, List<SessionSeat> seats, Map<Office, UUID> named, Instant now) {
        List<UUID> staff =
                List.of(session.secretary(), named.getOrDefault(Office.SECRETARY, session.currentSecretary()));
        Set<UUID> eligible = eligible(
                        session, seats, OfficerSuccession.present(seats).toList(), staff)
                .stream()
                .map(PersonView::id)
                .collect(Collectors.toSet());
        store(session, new OfficerSuccession(session, seats, eligible).resolve(named, now));
    }

    public void store(Session session, Officers after) {
        if (after.equals(session.officers())) {
            return;
        }
        writer.officers(session.id(), after);
        for (Office office : Office.values()) {
            if (!after.of(office).equals(session.officers().of(office))) {
                auditLog.officeChanged(session, office, after);
            }
        }
        if (session.status() == SessionStatus.OPEN) {
            process.officersChanged(session.id());
        }
    }

    /** Officers sign in to act. A secretary who also has a seat counts as a member, and so must be present. */
    private List<PersonView> eligible(Session session, List<SessionSeat> seats, List<UUID> members, List<UUID> staff) {
        List<UUID> ids = Stream.concat(
                        staff.stream().filter(id -> seats.stream().noneMatch(it -> id.equals(it.holder()))),
                        members.stream())
                .distinct()
                .toList();
        Map<UUID, PersonView> known = people.all(ids);
        return ids.stream()
                .flatMap(it -> Stream.ofNullable(known.get(it)))
                .filter(it -> it.enabled() && !it.has(Role.AUDITOR))
                .filter(it ->
                        members.contains(it.id()) ? !it.has(Role.ADMINISTRATOR) : access.takesMinutes(it, session))
                .toList();
    }
}
