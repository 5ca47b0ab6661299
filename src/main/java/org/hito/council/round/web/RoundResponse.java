package org.hito.council.round.web;

import org.hito.command.ApiView;
import org.hito.council.round.RoundContext;
import org.springframework.stereotype.Component;

/** Builds the API response of commands on a voting round: the view of the changed round. */
@Component
class RoundResponse implements ApiView<RoundContext, RoundView> {

    private final RoundViews views;

    RoundResponse(RoundViews views) {
        this.views = views;
    }

    @Override
    public RoundView view(RoundContext context) {
        return views.of(context.round());
    }
}
