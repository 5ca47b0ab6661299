package org.hito.modelling.editor;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.council.item.Item;
import org.hito.form.FieldType;
import org.hito.form.FormSchema;
import org.hito.form.FormTexts;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rewords a form's question and its options in both languages, and makes it required or optional. Options can be added to a
 * question that the chamber created.
 */
@Component
@Order(0)
class ChangeQuestion implements GuidedChange {

    private final DraftTexts texts;

    ChangeQuestion(DraftTexts texts) {
        this.texts = texts;
    }

    @Override
    public String key() {
        return "question";
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.FORM;
    }

    @Override
    public List<Item> items(DraftFile file) {
        FormTexts translations = texts.translations(file);
        List<Item> items = new ArrayList<>();
        file.json().questions().forEach((path, field) -> {
            String label = translations.text(file.textPrefix() + "." + path).orElse(FormJson.label(field));
            String note = isAnswered(field) ? texts.message(isRequired(field) ? "required" : "optional") : "";
            items.add(new Item(path, label.isBlank() ? path : label, note));
        });
        return items;
    }

    @Override
    public Prompt prompt(DraftFile file, String path) {
        ObjectNode field = file.json().question(path);
        Map<String, String> english = texts.english(file);
        String key = file.textPrefix() + "." + path;
        ObjectNode initial = field.objectNode()
                .put("label", FormJson.label(field))
                .put("labelEnglish", english.getOrDefault(key, ""))
                .put("hint", field.path("description").asString(""))
                .put("hintEnglish", english.getOrDefault(key + ".help", ""))
                .put("required", isRequired(field));
        for (JsonNode option : field.path("values")) {
            initial.withArrayProperty("options")
                    .addObject()
                    .put("label", option.path("label").asString(""))
                    .put("labelEnglish", english.getOrDefault(optionKey(key, option), ""));
        }
        FormSchema form = texts.editorForm("question");
        form = initial.has("options") ? form : form.without("options");
        boolean standard =
                file.shipped().exists() && file.shipped().json().questions().containsKey(path);
        form = initial.has("options") && !standard ? form : form.without("newOptions", "newOptionsEnglish");
        return new Prompt(isAnswered(field) ? form : form.without("required"), initial);
    }

    @Override
    public DraftFile apply(DraftFile file, String path, ObjectNode answers) {
        FormJson form = file.json();
        ObjectNode field = form.question(path);
        String key = file.textPrefix() + "." + path;
        Map<String, String> english = new HashMap<>();
        field.set(FormJson.labelAttribute(field), answers.path("label"));
        english.put(key, answers.path("labelEnglish").asString(""));
        if (answers.path("hint").asString("").isEmpty()) {
            field.remove("description");
        } else {
            field.set("description", answers.path("hint"));
            english.put(key + ".help", answers.path("hintEnglish").asString(""));
        }
        boolean required = answers.path("required").asBoolean(false);
        if (isAnswered(field) && required != isRequired(field)) {
            (field.path("validate") instanceof ObjectNode rules ? rules : field.putObject("validate"))
                    .put("required", required);
        }
        for (int i = 0; i < field.path("values").size(); i++) {
            JsonNode answer = answers.path("options").path(i);
            if (field.path("values").get(i) instanceof ObjectNode option) {
                option.set("label", answer.path("label"));
                english.put(optionKey(key, option), answer.path("labelEnglish").asString(""));
            }
        }
        for (BilingualText label : BilingualText.of(answers, "newOptions").lines()) {
            String value = FormJson.freeValue(field, label.spanish());
            field.withArrayProperty("values").addObject().put("value", value).put("label", label.spanish());
            english.put(key + "." + value, label.english());
        }
        return texts.withEnglish(file.withContent(form.bytes()), english);
    }

    private static String optionKey(String questionKey, JsonNode option) {
        return questionKey + "." + option.path("value").asString("");
    }

    private static boolean isRequired(JsonNode field) {
        return field.path("validate").path("required").asBoolean(false);
    }

    private static boolean isAnswered(JsonNode field) {
        return !field.path("readonly").asBoolean(false)
                && !field.path("type").asString("").equals(FieldType.GROUP.camundaName());
    }
}
