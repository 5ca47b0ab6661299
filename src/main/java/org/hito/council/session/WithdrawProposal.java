package org.hito.council.session;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.council.item.Item;
import org.hito.council.round.RoundAccess;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Whoever proposed a matter for the next agenda thinks better of it, as long as nobody has taken it. The matter stays before the body. */
@Component
public class WithdrawProposal {

    private final RoundAccess access;
    private final Proposals proposals;
    private final Trail trail;
    private final CurrentActor currentActor;

    WithdrawProposal(RoundAccess access, Proposals proposals, Trail trail, CurrentActor currentActor) {
        this.access = access;
        this.proposals = proposals;
        this.trail = trail;
        this.currentActor = currentActor;
    }

    /** @param proposal on the matter, or null where there is none */
    public Permission permission(@Nullable Proposal proposal) {
        return Permission.granted()
                .unless(proposal == null, () -> new StateMoved("problem.item-not-proposed"))
                .unless(
                        proposal != null && !proposal.person().equals(currentActor.person()),
                        () -> new NotAllowed("problem.proposal-of-another"));
    }

    @Transactional
    public void execute(UUID id) {
        Item item = access.item(id);
        Map<UUID, Proposal> proposed = proposals.of(List.of(id));
        permission(proposed.get(id)).require();
        proposals.taken(List.of(id));
        trail.record(TrailEntry.of(
                        AuditStream.initiative(Objects.requireNonNull(item.initiative())), "council.proposal-withdrawn")
                .with("item", id.toString())
                .with("body", item.body().toString())
                .with("title", item.title()));
    }
}
