package org.hito.workflow.task.form;

import java.util.List;
import java.util.Optional;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.FormRoles;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Fills a form's read-only fields with the answers that earlier forms about the same record got under the same keys. */
@Component
class ReadOnlyAnswers {

    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormRoles roles;

    ReadOnlyAnswers(FormEntries entries, DeployedForms forms, FormRoles roles) {
        this.entries = entries;
        this.forms = forms;
        this.roles = roles;
    }

    void fill(ObjectNode initial, FormSchema schema, String businessKey) {
        List<FormField> fields = FormField.flatten(schema.fields()).stream()
                .filter(it -> it.readonly()
                        && !it.type().isContainer()
                        && !it.properties().containsKey(FormField.FROM))
                .toList();
        if (fields.isEmpty()) {
            return;
        }
        for (FormEntry entry : entries.withoutBallots(businessKey)) {
            FormSchema source = forms.in(entry.deployment(), entry.form()).schema();
            for (FormField field : fields) {
                source.field(field.key())
                        .filter(it -> !it.readonly() && sets(entry, it))
                        .ifPresent(sourceField -> Optional.ofNullable(
                                        entry.data().get(field.key()))
                                .flatMap(it -> convert(it, sourceField, field))
                                .ifPresentOrElse(
                                        it -> initial.set(field.key(), it), () -> initial.remove(field.key())));
            }
        }
    }

    /** A repeated field that was left empty erases nothing. */
    private boolean sets(FormEntry entry, FormField field) {
        return entry.data().has(field.key())
                || !roles.of(entry.deployment(), entry.process(), entry.form())
                        .repeated()
                        .containsKey(field.key());
    }

    /** Empty if the read-only field cannot show an answer of that type. */
    private static Optional<JsonNode> convert(JsonNode answer, FormField sourceField, FormField shown) {
        if (shown.type().isText() && (answer.isString() || answer.isNumber())) {
            return Optional.of(StringNode.valueOf(sourceField.options().stream()
                    .filter(it -> it.value().equals(answer.asString()))
                    .map(FormOption::label)
                    .findFirst()
                    .orElse(answer.asString())));
        }
        boolean sameChoice = shown.type().isChoice()
                && sourceField.type().isChoice()
                && shown.type().isMultipleChoice() == answer.isArray();
        return sameChoice || shown.type() == sourceField.type() ? Optional.of(answer) : Optional.empty();
    }
}
