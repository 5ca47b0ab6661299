package org.hito.request;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.MyTasks;
import org.springframework.stereotype.Component;

/**
 * Loads requests (runs of chamber-defined processes) for the current user. A request that the user may not read is
 * reported as not found.
 */
@Component
@LocksInitiative("SELECT initiative FROM request WHERE id = :id")
public class Requests implements SubjectLoader<Request> {

    static final String NOT_FOUND = "problem.request-not-found";

    private final RequestTable table;
    private final RequestVotes votes;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final MyTasks tasks;
    private final AsOfReader asOfReader;
    private final People people;
    private final Team teams;

    Requests(
            RequestTable table,
            RequestVotes votes,
            InitiativeAccess access,
            TeamAccess team,
            MyTasks tasks,
            AsOfReader asOfReader,
            People people,
            Team teams) {
        this.table = table;
        this.votes = votes;
        this.access = access;
        this.team = team;
        this.tasks = tasks;
        this.asOfReader = asOfReader;
        this.people = people;
        this.teams = teams;
    }

    /** For those who follow the request, and for the council once it has been asked. */
    public Request visible(UUID id) {
        return asOfReader.readExisting(
                "request",
                id,
                () -> table.find(id)
                        .filter(it -> follows(it) || !votes.readable(id).isEmpty())
                        .orElseThrow(() -> new NotFound(NOT_FOUND)));
    }

    public Request visible(String id) {
        return visible(Ids.of(id, NOT_FOUND));
    }

    /** Whether the current user reads all its steps: as a team member, an auditor or the holder of an open task. */
    public boolean follows(Request request) {
        return team.readsConfidential(request.initiative())
                || !tasks.about(request.id().toString()).isEmpty();
    }

    /** For the team and auditors. */
    public SqlSource<Request> of(UUID initiative) {
        return table.of(access.requireWorkAccess(initiative).id());
    }

    /** For auditors. */
    public SqlSource<Request> all() {
        people.require(Role.AUDITOR);
        return table.all();
    }

    /** All that are {@linkplain #visible visible}. */
    public SqlSource<Request> readable() {
        if (people.current().has(Role.AUDITOR)) {
            return table.all();
        }
        List<UUID> own = teams.membershipsOf(people.current().id()).stream()
                .map(Team.Member::initiative)
                .toList();
        Stream<UUID> held = tasks.ownProcessKeys().stream().flatMap(it -> Ids.find(it).stream());
        return table.of(
                own, Stream.concat(held, votes.readableOutside(own).stream()).toList());
    }

    /** Takes no lock. A round must be locked before its request, as it is for the deciding ballot. */
    @Override
    public Request find(Target target) {
        return visible(target.id(NOT_FOUND));
    }

    @Override
    public String page(Request request) {
        return request.path();
    }

    @Override
    public String title(Request request) {
        return request.title();
    }
}
