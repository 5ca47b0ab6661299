package org.hito.council.body.web;

import org.hito.command.ApiView;
import org.hito.council.body.RuleVersion;
import org.springframework.stereotype.Component;

/** A change of rule returns the version that it produced. */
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
