package org.hito.modelling.editor;

import java.util.List;
import org.hito.form.FieldType;
import org.hito.workflow.engine.ModelChecks;
import org.hito.workflow.validation.ModelFault;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Adds a question to the end of a form. */
@Component
@Order(1)
class AddQuestion implements GuidedChange {

    private final DraftTexts texts;
    private final ModelChecks checks;

    AddQuestion(DraftTexts texts, ModelChecks checks) {
        this.texts = texts;
        this.checks = checks;
    }

    @Override
    public String key() {
        return "new-question";
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.FORM;
    }

    @Override
    public List<Item> items(DraftFile file) {
        return !file.shipped().exists() || (EditableSteps.isUsed(file) && acceptsQuestions(file.shipped()))
                ? List.of(new Item("", texts.title(file), ""))
                : List.of();
    }

    /** Some of Hito's forms are read into fixed records. The check knows which. */
    private boolean acceptsQuestions(DraftFile standard) {
        FormJson trial = standard.json();
        trial.add(FieldType.TEXTFIELD, "trialQuestion", "?", true);
        return checks.faults(standard.withContent(trial.bytes()).own()).stream().noneMatch(ModelFault::blocksUpload);
    }

    @Override
    public Prompt prompt(DraftFile file, String element) {
        return new Prompt(
                texts.editorForm("new-question"),
                JsonNodeFactory.instance.objectNode().put("type", FieldType.TEXTAREA.name()));
    }

    @Override
    public DraftFile apply(DraftFile file, String element, ObjectNode answers) {
        FormBuilder form = FormBuilder.edit(file);
        form.add(answers);
        return form.save(texts);
    }
}
