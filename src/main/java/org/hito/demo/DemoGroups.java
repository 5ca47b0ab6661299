package org.hito.demo;

import java.util.List;
import java.util.UUID;
import org.hito.demo.DatedActions.Action;
import org.hito.demo.DemoStory.WorkingGroupStory;
import org.hito.project.group.FormWorkingGroup;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Creates the working groups of the demo's operating initiatives. */
@Component
@Profile("demo")
class DemoGroups {

    private final DemoActionRunner runner;
    private final DemoInitiatives initiatives;
    private final FormCommands commands;
    private final WorkingGroups groups;
    private final JsonMapper json;

    DemoGroups(
            DemoActionRunner runner,
            DemoInitiatives initiatives,
            FormCommands commands,
            WorkingGroups groups,
            JsonMapper json) {
        this.runner = runner;
        this.initiatives = initiatives;
        this.commands = commands;
        this.groups = groups;
        this.json = json;
    }

    Storyline of(List<WorkingGroupStory> gatherings) {
        return new DatedActions(
                runner,
                gatherings.stream()
                        .map(it -> new Action(
                                it.by(),
                                it.day(),
                                () -> commands.submit(
                                        FormWorkingGroup.class, initiatives.named(it.initiative()), answers(it))))
                        .toList());
    }

    private ObjectNode answers(WorkingGroupStory groupStory) {
        ObjectNode data =
                json.createObjectNode().put("theme", groupStory.theme()).put("purpose", groupStory.purpose());
        data.set(
                "members",
                json.valueToTree(groupStory.members().stream().map(runner::id).toList()));
        return data;
    }

    /** Returns the id of the group with the given theme. */
    UUID id(UUID initiative, String theme) {
        return groups.of(initiative).stream()
                .filter(it -> it.theme().equals(theme))
                .findFirst()
                .map(WorkingGroup::id)
                .orElseThrow(() -> new IllegalStateException("No group works on " + theme));
    }
}
