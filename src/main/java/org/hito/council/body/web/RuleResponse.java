package org.hito.council.body.web;

import org.hito.command.ApiView;
import org.hito.council.body.RuleVersion;
import org.springframework.stereotype.Component;

/** Converts the result of changing a body's voting rule, the new rule version, to its API response. */
@Component
class RuleResponse implements ApiView<RuleVersion, BodyView.RuleView> {

    private final BodyViews views;

    RuleResponse(BodyViews views) {
        this.views = views;
    }

    @Override
    public BodyView.RuleView view(RuleVersion version) {
        return views.rules(version.body()).stream()
                .filter(it -> it.version() == version.version())
                .findFirst()
                .orElseThrow();
    }
}
