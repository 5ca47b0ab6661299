package org.hito.council.round.web;

import org.hito.command.ApiView;
import org.hito.council.round.recusal.RuleOnRecusal;
import org.springframework.stereotype.Component;

/** Builds the API response to the chair's ruling on a claimed conflict of interest: the view of the changed voting round. */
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
