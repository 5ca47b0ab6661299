package org.hito.operation.representation;

import java.util.List;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Versioned;
import org.hito.initiative.TeamAccess;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores a new version of a representation (an issue that the initiative raises with a government for its firms), for
 * example after a meeting or a result.
 */
@Order(2)
@CommandRoute(
        name = "record-representation",
        summary = "Replace a representation with a new version",
        page = "/representations/{id}/change",
        api = "PUT /api/representations/{id}",
        operation = "representation_change",
        notice = "representation.recorded")
@CommandForm(title = "representation.record")
public class ChangeRepresentation
        implements FormCommand<Representation, Representation>, Versioned<Representation>, Edit<Representation> {

    private final RecordRepresentation record;
    private final TeamAccess team;
    private final JsonMapper json;

    ChangeRepresentation(RecordRepresentation record, TeamAccess team, JsonMapper json) {
        this.record = record;
        this.team = team;
        this.json = json;
    }

    @Override
    public Permission permission(Representation last) {
        return team.permission(last.initiative());
    }

    @Override
    public Object state(Representation last) {
        return List.of(last.id(), last.version());
    }

    @Override
    public ChangeLog changes(Representation last) {
        return ChangeLog.ofInitiative(last.initiative(), OperationAuditEvents.REPRESENTATION_CHANGED)
                .about(last.id());
    }

    @Override
    public FormPrefill prefill(Representation last) {
        ObjectNode data = json.valueToTree(last);
        data.remove(List.of("id", "version", "initiative", "person", "at"));
        if (last.result() == null) {
            data.remove("result");
        }
        return FormPrefill.of(data);
    }

    @Override
    public Representation execute(Representation last, FormInput input) {
        return record.save(last.initiative(), last, input);
    }
}
