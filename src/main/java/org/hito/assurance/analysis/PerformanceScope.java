package org.hito.assurance.analysis;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.platform.problem.NotAllowed;
import org.hito.workflow.engine.ProcessStatistics.Runs;
import org.hito.workflow.task.step.TasksOfProcess;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Decides which process instances are included in the statistics that the current user sees, and whether the numbers
 * are exact or anonymised.
 */
@Component
public class PerformanceScope {

    /** @param community whether the runs are those of all initiatives */
    record Scope(boolean community, Runs runs, Disclosure disclosure) {}

    private final People people;
    private final Team team;
    private final InitiativeAccess access;
    private final TasksOfProcess tasks;
    private final JdbcClient jdbc;

    PerformanceScope(People people, Team team, InitiativeAccess access, TasksOfProcess tasks, JdbcClient jdbc) {
        this.people = people;
        this.team = team;
        this.access = access;
        this.tasks = tasks;
        this.jdbc = jdbc;
    }

    /** @param initiative null for everything that the user may count */
    Scope of(@Nullable UUID initiative) {
        if (initiative != null) {
            return only(Set.of(access.requireWorkAccess(initiative).id()));
        }
        PersonView person = people.current();
        if (person.has(Role.AUDITOR)) {
            return new Scope(true, new Runs(null, keys(excluded()), Set.of()), Disclosure.EXACT);
        }
        if (person.has(Role.ADMINISTRATOR)) {
            return new Scope(true, new Runs(null, keys(excluded()), keys(ownInitiatives())), Disclosure.ANONYMOUS);
        }
        Set<UUID> own = ownInitiatives();
        if (own.isEmpty()) {
            throw new NotAllowed("problem.performance-not-visible");
        }
        own.removeAll(excluded());
        return only(own);
    }

    private Scope only(Set<UUID> ids) {
        return new Scope(false, new Runs(keys(ids), Set.of(), Set.of()), Disclosure.EXACT);
    }

    /** A new set of the initiatives on whose team the current user is. */
    public Set<UUID> ownInitiatives() {
        return team.membershipsOf(people.current().id()).stream()
                .map(Team.Member::initiative)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Annulled initiatives and trials count in no total. */
    private Set<UUID> excluded() {
        return jdbc.sql("SELECT id FROM initiative_view WHERE exclusion IS NOT NULL")
                .query(UUID.class)
                .set();
    }

    private Set<String> keys(Set<UUID> ids) {
        Set<String> keys = new HashSet<>(tasks.keysIn(ids));
        ids.forEach(it -> keys.add(it.toString()));
        return keys;
    }
}
