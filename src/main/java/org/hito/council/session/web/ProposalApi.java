package org.hito.council.session.web;

import java.util.UUID;
import org.hito.council.session.ProposeForAgenda;
import org.hito.council.session.WithdrawProposal;
import org.hito.platform.Ids;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Proposes a matter for the next agenda of its body, or thinks better of it. */
@RestController
class ProposalApi {

    private final ProposeForAgenda propose;
    private final WithdrawProposal withdraw;

    ProposalApi(ProposeForAgenda propose, WithdrawProposal withdraw) {
        this.propose = propose;
        this.withdraw = withdraw;
    }

    /** By director or professional of its initiative; whoever convenes the body takes it with {@code POST /api/sessions/{id}/items}. */
    @PostMapping("/api/items/{id}/propose")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void propose(@PathVariable String id) {
        UUID item = Ids.of(id, "problem.item-not-found");
        propose.execute(item);
    }

    /** By whoever proposed it, until it stands on an agenda. */
    @DeleteMapping("/api/items/{id}/propose")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void withdraw(@PathVariable String id) {
        UUID item = Ids.of(id, "problem.item-not-found");
        withdraw.execute(item);
    }
}
