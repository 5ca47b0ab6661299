package org.hito.council.body;

import org.hito.command.CommandRoute;
import org.hito.command.ETagSource;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Versioned;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.Permission;

/**
 * The PUT command of the REST API that replaces a council's voting rule from today on. It responds with the council.
 */
@CommandRoute(
        name = "replace-rule",
        summary = "Change a body's rule from today on",
        api = "PUT /api/bodies/{id}/settings",
        operation = "body_change")
@ETagSource("/api/bodies/{id}")
class ReplaceRule implements InputCommand<Body, CouncilRule, None>, Versioned<Body> {

    private final ChangeRule changeRule;
    private final Bodies bodies;

    ReplaceRule(ChangeRule changeRule, Bodies bodies) {
        this.changeRule = changeRule;
        this.bodies = bodies;
    }

    @Override
    public Permission permission(Body body) {
        return changeRule.permission(body);
    }

    @Override
    public Object state(Body body) {
        return bodies.editableState(body);
    }

    @Override
    public None execute(Body body, CouncilRule rule, InputCheck check) {
        changeRule.execute(body, new ChangeRule.NewRule(rule, null), check);
        return None.NONE;
    }
}
