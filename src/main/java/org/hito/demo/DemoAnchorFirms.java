package org.hito.demo;

import java.util.UUID;
import org.hito.firms.anchor.NameAnchor;
import org.hito.form.FormOption;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the demo's anchor firms: large firms, each with the smaller ones that it helps to grow. The demo script refers to
 * firms by name.
 */
@Component
@Profile("demo")
class DemoAnchorFirms {

    private static final String ANCHOR = "anchor";
    private static final String PULLS = "pulls";
    private static final String FIRM = "firm";

    private final FormCommands commands;

    DemoAnchorFirms(FormCommands commands) {
        this.commands = commands;
    }

    void name(UUID initiative, ObjectNode data) {
        TaskForms.PreparedForm preparedForm = commands.form(NameAnchor.class, initiative);
        resolveLabel(preparedForm, ANCHOR, data, ANCHOR);
        data.path(PULLS).forEach(it -> resolveLabel(preparedForm, PULLS + "." + FIRM, (ObjectNode) it, FIRM));
        commands.submit(NameAnchor.class, initiative, data);
    }

    private static void resolveLabel(TaskForms.PreparedForm preparedForm, String field, ObjectNode row, String key) {
        String label = row.path(key).asString();
        row.put(
                key,
                preparedForm.schema().field(field).stream()
                        .flatMap(it -> it.options().stream())
                        .filter(it -> it.label().equals(label))
                        .map(FormOption::value)
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("Nobody offers " + label)));
    }
}
