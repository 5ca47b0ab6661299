package org.hito.operation.founding.process;

import java.util.Map;
import org.hito.operation.founding.GroupsDraft;
import org.hito.project.group.FormWorkingGroup;
import org.hito.project.register.ProjectAccess;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prefills the task form for an initiative's working groups with those planned during its creation. The next step of
 * the process creates the groups that the user kept.
 */
@Component
class ProposeGroupsHandler implements FormHandler<ProposeGroupsForm> {

    private final GroupsDraft draft;
    private final FormWorkingGroup groups;
    private final JsonMapper json;
    private final ProjectAccess access;

    ProposeGroupsHandler(GroupsDraft draft, FormWorkingGroup groups, JsonMapper json, ProjectAccess access) {
        this.draft = draft;
        this.groups = groups;
        this.json = json;
        this.access = access;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("groups");
        draft.of(task.initiativeId())
                .forEach(it -> rows.addObject().put("theme", it.theme()).put("purpose", it.purpose()));
        access.permissionToFormGroups(task.initiativeId()).require();
        return new FormPrefill(data, groups.options());
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ProposeGroupsForm form) {
        return Map.of();
    }
}
