package org.hito.council.session.proposal;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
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
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * The command with which a user withdraws their proposal to put a matter on a council's next agenda. It works until the
 * matter is on an agenda. The matter itself still awaits the council's decision.
 */
@CommandRoute(
        name = "withdraw-proposal",
        summary = "Withdraw your proposal for the next agenda",
        page = "/cockpit/council/{id}/withdraw",
        api = "DELETE /api/items/{id}/propose",
        operation = "proposal_withdraw",
        status = HttpStatus.NO_CONTENT,
        notice = "portfolio.ahead.withdrawn-notice",
        errors = CommandRoute.Errors.ALL)
@LocksInitiative("SELECT initiative FROM council_item WHERE id = :id")
public class WithdrawProposal
        implements ButtonCommand<WithdrawProposal.Proposed, None>, SubjectLoader<WithdrawProposal.Proposed> {

    /** @param proposal null if nobody has proposed the item */
    public record Proposed(Item item, @Nullable AgendaProposal proposal) {}

    private final RoundAccess access;
    private final AgendaProposals agendaProposals;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;

    WithdrawProposal(RoundAccess access, AgendaProposals agendaProposals, AuditLog auditLog, CurrentUser currentUser) {
        this.access = access;
        this.agendaProposals = agendaProposals;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
    }

    @Override
    public Permission permission(Proposed proposed) {
        AgendaProposal proposal = proposed.proposal();
        return Permission.granted()
                .unless(proposal == null, () -> new StateConflict("problem.item-not-proposed"))
                .unless(
                        proposal != null && !proposal.person().equals(currentUser.person()),
                        () -> new NotAllowed("problem.proposal-of-another"));
    }

    @Override
    public None execute(Proposed proposed) {
        Item item = proposed.item();
        UUID id = item.id();
        agendaProposals.remove(List.of(id));
        auditLog.record(AuditEntry.of(
                        AuditStream.initiative(Objects.requireNonNull(item.initiative())),
                        CouncilAuditEvents.PROPOSAL_WITHDRAWN)
                .with("item", id.toString())
                .with("body", item.body().toString())
                .with("title", item.title()));
        return None.NONE;
    }

    @Override
    public Proposed find(Target target) {
        Item item = access.item(target.id("problem.item-not-found"));
        return new Proposed(item, agendaProposals.of(List.of(item.id())).get(item.id()));
    }

    @Override
    public String page(Proposed proposed) {
        return "/cockpit/council";
    }
}
