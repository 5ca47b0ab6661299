package org.hito.council.session.proposal;

import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.Item;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.http.HttpStatus;

/**
 * The command with which an initiative's director or professional staff proposes one of its pending matters for the
 * agenda of the council's next session.
 */
@CommandRoute(
        name = "propose-for-agenda",
        summary = "Propose an item for its body's next agenda",
        page = "/cockpit/council/{id}/propose",
        api = "POST /api/items/{id}/propose",
        operation = "proposal_propose",
        status = HttpStatus.NO_CONTENT,
        notice = "portfolio.ahead.proposed-notice",
        errors = CommandRoute.Errors.ALL)
@LocksInitiative("SELECT initiative FROM council_item WHERE id = :id")
public class ProposeForAgenda
        implements ButtonCommand<ProposeForAgenda.Candidate, None>, SubjectLoader<ProposeForAgenda.Candidate> {

    /**
     * The candidates for a body's next agenda.
     *
     * @param waiting the body's pending matters that are on no agenda, oldest first
     * @param proposed those of them that have been proposed
     * @param led initiatives for which the current user may propose
     */
    public record AgendaCandidates(List<Item> waiting, Map<UUID, AgendaProposal> proposed, Set<UUID> led) {}

    /** A matter, with the other candidates for its body's agenda. */
    public record Candidate(Item item, AgendaCandidates standing) {}

    private final AgendaVoteTransfers voteTransfers;
    private final RoundAccess access;
    private final AgendaProposals agendaProposals;
    private final Team team;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    ProposeForAgenda(
            AgendaVoteTransfers voteTransfers,
            RoundAccess access,
            AgendaProposals agendaProposals,
            Team team,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock) {
        this.voteTransfers = voteTransfers;
        this.access = access;
        this.agendaProposals = agendaProposals;
        this.team = team;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    public AgendaCandidates candidates(UUID body) {
        return candidates(voteTransfers.waiting(body));
    }

    /** The same, limited to matters about these initiatives. */
    public AgendaCandidates candidates(UUID body, Collection<UUID> about) {
        return candidates(voteTransfers.waiting(body, about));
    }

    private AgendaCandidates candidates(List<Item> waiting) {
        return new AgendaCandidates(
                waiting,
                agendaProposals.of(waiting.stream().map(Item::id).toList()),
                led(waiting.stream()
                        .map(Item::initiative)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet())));
    }

    private Set<UUID> led(Set<UUID> initiatives) {
        return team.membershipsOf(currentUser.person(), initiatives).stream()
                .filter(it -> it.role() != TeamRole.SECRETARY)
                .map(Team.Member::initiative)
                .collect(Collectors.toSet());
    }

    @Override
    public Permission permission(Candidate candidate) {
        Item item = candidate.item();
        AgendaCandidates agendaCandidates = candidate.standing();
        boolean waits =
                agendaCandidates.waiting().stream().anyMatch(it -> it.id().equals(item.id()));
        return Permission.granted()
                .unless(!waits, () -> new StateConflict("problem.item-not-waiting"))
                .unless(
                        item.initiative() == null || !agendaCandidates.led().contains(item.initiative()),
                        () -> new NotAllowed("problem.team-proposes"))
                .unless(
                        agendaCandidates.proposed().containsKey(item.id()),
                        () -> StateConflict.harmless("problem.item-proposed"));
    }

    @Override
    public None execute(Candidate candidate) {
        Item item = candidate.item();
        UUID id = item.id();
        if (!agendaProposals.add(id, currentUser.person(), clock.instant())) {
            throw StateConflict.harmless("problem.item-proposed");
        }
        auditLog.record(AuditEntry.of(
                        AuditStream.initiative(Objects.requireNonNull(item.initiative())),
                        CouncilAuditEvents.ITEM_PROPOSED)
                .with("item", id.toString())
                .with("body", item.body().toString())
                .with("title", item.title()));
        return None.NONE;
    }

    @Override
    public Candidate find(Target target) {
        Item item = access.item(target.id("problem.item-not-found"));
        return new Candidate(item, candidates(item.body()));
    }

    @Override
    public String page(Candidate candidate) {
        return "/cockpit/council";
    }
}
