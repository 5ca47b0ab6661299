package org.hito.firms.anchor;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Versioned;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.need.Need;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Replaces the list of smaller firms that an anchor firm helps to grow. With an empty list, it is no longer an anchor firm. */
@CommandRoute(
        name = "name-anchor",
        summary = "Replace the firms linked to an anchor firm; an empty list ends its anchor status",
        page = "/anchors/{id}/change",
        api = "PUT /api/anchors/{id}",
        operation = "anchor_change",
        notice = "anchor.recorded")
@CommandForm(title = "anchor.change", button = "anchor.name.do")
public class ChangeAnchorFirm implements FormCommand<AnchorFirm, AnchorFirm>, Versioned<AnchorFirm>, Edit<AnchorFirm> {

    private final AnchorVersions versions;
    private final Participation participation;
    private final TeamAccess team;
    private final JsonMapper json;

    ChangeAnchorFirm(AnchorVersions versions, Participation participation, TeamAccess team, JsonMapper json) {
        this.versions = versions;
        this.participation = participation;
        this.team = team;
        this.json = json;
    }

    @Override
    public Permission permission(AnchorFirm anchor) {
        return team.permission(anchor.initiative());
    }

    @Override
    public Object state(AnchorFirm anchor) {
        return List.of(anchor.id(), anchor.version());
    }

    @Override
    public ChangeLog changes(AnchorFirm anchor) {
        return ChangeLog.ofInitiative(anchor.initiative(), FirmAuditEvents.ANCHOR_CHANGED, FirmAuditEvents.ANCHOR_ENDED)
                .about(anchor.id());
    }

    @Override
    public FormPrefill prefill(AnchorFirm before) {
        FormOption anchor = option(before.firm());
        List<FormOption> firms = Stream.concat(
                        AnchorVersions.options(participation.firms(before.initiative())).stream(),
                        before.pulls().stream().map(it -> option(it.firm())))
                .filter(it -> !it.value().equals(anchor.value()))
                .distinct()
                .toList();
        ObjectNode data = json.createObjectNode().put(AnchorVersions.ANCHOR, anchor.value());
        ArrayNode rows = data.putArray(AnchorVersions.PULLS);
        for (AnchorFirm.LinkedFirm it : before.pulls()) {
            ObjectNode row = rows.addObject()
                    .put(AnchorVersions.FIRM, it.firm().id().toString())
                    .put("kind", it.kind().name());
            if (it.what() != null) {
                row.put("what", it.what());
            }
            if (it.yearly() != null) {
                row.put("yearly", it.yearly());
            }
        }
        return new FormPrefill(data, Map.of("anchors", List.of(anchor), "firms", firms));
    }

    @Override
    public AnchorFirm execute(AnchorFirm before, FormInput input) {
        return versions.add(before.initiative(), before, input);
    }

    private static FormOption option(Need.Firm firm) {
        return new FormOption(firm.id().toString(), firm.name());
    }
}
