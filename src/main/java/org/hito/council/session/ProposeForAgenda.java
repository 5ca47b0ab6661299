package org.hito.council.session;

import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.council.item.Item;
import org.hito.council.round.AgendaItems;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Director or professional of an initiative want one of its matters on the next agenda of the body that has it before it. */
@Component
public class ProposeForAgenda {

    /**
     * What could go on the next agenda of a body.
     *
     * @param waiting matters that the body has before it and that stand on no agenda, oldest first
     * @param proposed those of them that somebody wants there
     * @param led initiatives for which the acting person may propose
     */
    public record Standing(List<Item> waiting, Map<UUID, Proposal> proposed, Set<UUID> led) {}

    private final AgendaItems items;
    private final RoundAccess access;
    private final Proposals proposals;
    private final Team team;
    private final Trail trail;
    private final CurrentActor currentActor;
    private final Clock clock;

    ProposeForAgenda(
            AgendaItems items,
            RoundAccess access,
            Proposals proposals,
            Team team,
            Trail trail,
            CurrentActor currentActor,
            Clock clock) {
        this.items = items;
        this.access = access;
        this.proposals = proposals;
        this.team = team;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    public Standing standing(UUID body) {
        return standing(items.waiting(body));
    }

    /** The same for what is about one of these initiatives. */
    public Standing standing(UUID body, Collection<UUID> about) {
        return standing(items.waiting(body, about));
    }

    private Standing standing(List<Item> waiting) {
        return new Standing(
                waiting,
                proposals.of(waiting.stream().map(Item::id).toList()),
                led(waiting.stream()
                        .map(Item::initiative)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet())));
    }

    private Set<UUID> led(Set<UUID> initiatives) {
        return team.membershipsOf(currentActor.person(), initiatives).stream()
                .filter(it -> it.role() != TeamRole.SECRETARY)
                .map(Team.Member::initiative)
                .collect(Collectors.toSet());
    }

    /** For whoever sees the matter. */
    public Permission permission(Item item, Standing standing) {
        boolean waits = standing.waiting().stream().anyMatch(it -> it.id().equals(item.id()));
        return Permission.granted()
                .unless(!waits, () -> new StateMoved("problem.item-not-waiting"))
                .unless(
                        item.initiative() == null || !standing.led().contains(item.initiative()),
                        () -> new NotAllowed("problem.team-proposes"))
                .unless(standing.proposed().containsKey(item.id()), () -> StateMoved.slip("problem.item-proposed"));
    }

    @Transactional
    public void execute(UUID id) {
        Item item = access.item(id);
        permission(item, standing(item.body())).require();
        if (!proposals.add(id, currentActor.person(), clock.instant())) {
            throw StateMoved.slip("problem.item-proposed");
        }
        trail.record(
                TrailEntry.of(AuditStream.initiative(Objects.requireNonNull(item.initiative())), "council.item-proposed")
                        .with("item", id.toString())
                        .with("body", item.body().toString())
                        .with("title", item.title()));
    }
}
