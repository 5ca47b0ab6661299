package org.hito.publication.version;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The director asks somebody else to approve what was prepared; from then on it stays as it is. */
@Component
public class SubmitPage {

    /** The version is its business key. */
    public static final String PROCESS = "page-approval";

    private final VersionTable table;
    private final Versions versions;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final Approvers approvers;
    private final Processes processes;
    private final VersionTrail trail;
    private final Clock clock;

    SubmitPage(
            VersionTable table,
            Versions versions,
            Initiatives initiatives,
            InitiativeAccess access,
            Approvers approvers,
            Processes processes,
            VersionTrail trail,
            Clock clock) {
        this.table = table;
        this.versions = versions;
        this.initiatives = initiatives;
        this.access = access;
        this.approvers = approvers;
        this.processes = processes;
        this.trail = trail;
        this.clock = clock;
    }

    /** For whoever reads the version. */
    public Permission permission(PageVersion it) {
        return access.permission(initiatives.get(it.initiative()), TeamRole.DIRECTOR)
                .and(initiatives.status(it.initiative()).work())
                .unless(
                        it.status() != VersionStatus.PREPARED,
                        () -> new StateMoved("problem.publication-is." + it.status()))
                .unless(
                        it.status() == VersionStatus.PREPARED
                                && approvers.of(it).isEmpty(),
                        () -> new StateMoved("problem.publication-without-approver"));
    }

    @Transactional
    public PageVersion execute(UUID initiative, int number) {
        versions.readable(initiative);
        table.lock(initiative);
        PageVersion it = versions.of(initiative, number);
        permission(it).require();
        Instant now = clock.instant();
        table.turn(it.id(), VersionStatus.TO_APPROVE, null, now, null);
        trail.record("publication.submitted", it, now);
        processes.start(PROCESS, it.id().toString(), Map.of("initiativeId", initiative.toString()));
        return table.get(it.id());
    }
}
