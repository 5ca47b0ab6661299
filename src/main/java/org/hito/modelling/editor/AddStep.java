package org.hito.modelling.editor;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.council.item.Item;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormTexts;
import org.hito.workflow.region.TaskAssignment;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Adds a user task with a new form after an existing one. */
@Component
class AddStep implements GuidedChange {

    private static final String ALWAYS = "ALWAYS";

    private final DraftTexts texts;
    private final Performers performers;
    private final AnswerConditions conditions;

    AddStep(DraftTexts texts, Performers performers, AnswerConditions conditions) {
        this.texts = texts;
        this.performers = performers;
        this.conditions = conditions;
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.PROCESS;
    }

    @Override
    public List<Item> items(DraftFile file) {
        if (!TaskAssignment.isExtensible(file.id())) {
            return List.of();
        }
        FormTexts translations = texts.translations(file);
        return StepInsertion.predecessors(file.xml()).stream()
                .map(task -> new Item(
                        ModelXml.id(task),
                        translations.text(file.id() + "." + ModelXml.id(task)).orElse(task.getAttribute("name")),
                        ""))
                .toList();
    }

    @Override
    public Prompt prompt(DraftFile file, String after) {
        List<FormOption> when = new ArrayList<>(List.of(new FormOption(ALWAYS, texts.message("always"))));
        conditions.after(file, after).forEach(it -> when.add(new FormOption(it.expression(), it.label())));
        ObjectNode initial = JsonNodeFactory.instance.objectNode().put("condition", ALWAYS);
        initial.putArray("questions")
                .addObject()
                .put("type", FieldType.TEXTAREA.name())
                .put("required", true);
        return new Prompt(
                texts.editorForm("step")
                        .withChoice("who", performers.options(file, LocaleContextHolder.getLocale()))
                        .withChoice("condition", when),
                initial);
    }

    @Override
    public DraftFile apply(DraftFile file, String after, ObjectNode answers) {
        String name = answers.path("name").asString();
        String who = answers.path("who").asString();
        DraftFile form = createForm(file.formNamed(file.freeFileId(name)), answers);
        StepInsertion.Condition condition = conditions.after(file, after).stream()
                .filter(it -> it.expression().equals(answers.path("condition").asString()))
                .findFirst()
                .map(it -> it.complete(answers.path("limit")))
                .orElse(null);
        ModelXml process = file.xml();
        Map<String, String> english = new HashMap<>();
        new StepInsertion(process, after)
                .insert(new StepInsertion.Step(
                        wording(answers, "name"),
                        wording(answers, "instructions"),
                        form.id(),
                        who,
                        performers.laneName(who),
                        answers.path("dueDays").asInt(0),
                        condition))
                .forEach((key, text) -> english.put(file.id() + "." + key, text));
        return texts.withEnglish(new DraftFile(file.name(), form.own()).withContent(process.bytes()), english);
    }

    private DraftFile createForm(DraftFile file, ObjectNode answers) {
        Wording title = wording(answers, "name");
        FormJson form = FormJson.create(file.id(), title.spanish());
        Map<String, String> english = new HashMap<>(Map.of(file.textPrefix(), title.english()));
        // Conditions read an answer by its key, so the key must not occur in another form.
        Set<String> taken = DraftFile.all(file.own()).stream()
                .filter(it -> it.type() == DraftFile.Type.FORM && it.folder().equals(file.folder()))
                .flatMap(it -> it.schema().stream())
                .flatMap(it -> FormField.flatten(it.fields()).stream())
                .map(FormField::key)
                .collect(Collectors.toCollection(HashSet::new));
        for (JsonNode question : answers.path("questions")) {
            Wording label = wording(question, "label");
            String key = Identifiers.unique(
                    StringUtils.uncapitalize(Identifiers.pascalCase(label.spanish())), taken::contains);
            taken.add(key);
            FieldType type = FieldType.valueOf(question.path("type").asString());
            ObjectNode field = form.add(
                    type, key, label.spanish(), question.path("required").asBoolean(false));
            english.put(file.textPrefix() + "." + key, label.english());
            if (type == FieldType.RADIO) {
                for (Wording option : List.of(Wording.YES, Wording.NO)) {
                    String value = option.english().toUpperCase(Locale.ROOT);
                    field.withArrayProperty("values")
                            .addObject()
                            .put("value", value)
                            .put("label", option.spanish());
                    english.put(file.textPrefix() + "." + key + "." + value, option.english());
                }
            }
        }
        return texts.withEnglish(file.withContent(form.bytes()), english);
    }

    private static Wording wording(JsonNode answers, String key) {
        return new Wording(
                answers.path(key).asString(""), answers.path(key + "English").asString(""));
    }
}
