package org.hito.council.round.web;

import org.hito.command.ApiView;
import org.hito.council.round.RuleOnRecusal;
import org.springframework.stereotype.Component;

/** A ruling on a claim returns the changed round. */
@Component
class RulingResponse implements ApiView<RuleOnRecusal.ClaimOnRound, RoundView> {

    private final RoundViews views;

    RulingResponse(RoundViews views) {
        this.views = views;
    }

    @Override
    public RoundView view(RuleOnRecusal.ClaimOnRound subject) {
        return views.of(subject.context().round());
    }
}
