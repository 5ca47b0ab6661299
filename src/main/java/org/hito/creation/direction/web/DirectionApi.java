package org.hito.creation.direction.web;

import java.util.UUID;
import org.hito.creation.direction.EndStandIn;
import org.hito.creation.direction.NameDirector;
import org.hito.creation.direction.Naming;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.hito.command.SentForm;
import org.hito.command.SentGrounds;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Who directs an initiative, by API. */
@RestController
@RequestMapping("/api/initiatives/{id}/direction")
class DirectionApi {

    private final Naming naming;
    private final NameDirector nameDirector;
    private final EndStandIn endStandIn;
    private final DirectionViews views;
    private final Initiatives initiatives;
    private final FormSubmission submission;

    DirectionApi(
            Naming naming,
            NameDirector nameDirector,
            EndStandIn endStandIn,
            DirectionViews views,
            Initiatives initiatives,
            FormSubmission submission) {
        this.naming = naming;
        this.nameDirector = nameDirector;
        this.endStandIn = endStandIn;
        this.views = views;
        this.initiatives = initiatives;
        this.submission = submission;
    }

    @GetMapping
    DirectionJson direction(@PathVariable String id) {
        return views.of(naming.visible(Ids.ofInitiative(id)));
    }

    /** Names a successor or somebody who stands in, by the form {@code name-director}. */
    @PostMapping
    DirectionJson name(@PathVariable String id, @RequestBody SentForm sent) {
        UUID initiative = Ids.ofInitiative(id);
        nameDirector.submitted(initiative, sent);
        return views.of(initiatives.get(initiative));
    }

    /** The director is back before the day. */
    @PostMapping("/end")
    DirectionJson end(@PathVariable String id, @RequestBody SentGrounds sent) {
        UUID initiative = naming.visible(Ids.ofInitiative(id)).id();
        Act act = submission.act("end-stand-in", sent.others());
        String grounds = act.grounds(sent.grounds());
        naming.permissionToEnd(initiatives.get(initiative)).require();
        act.refuseIfInvalid();
        endStandIn.execute(initiative, grounds);
        return views.of(initiatives.get(initiative));
    }
}
