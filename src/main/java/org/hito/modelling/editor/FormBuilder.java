package org.hito.modelling.editor;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.workflow.validation.ModelFiles;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds questions in both languages to a new or an existing form. */
final class FormBuilder {

    private static final int MAX_RADIO_OPTIONS = 5;
    private static final String LIST = "LIST";

    private final DraftFile file;
    private final FormJson form;
    private final Set<String> takenKeys;
    private final Map<String, String> english = new HashMap<>();

    private Optional<DraftFile> startForm = Optional.empty();
    private List<DraftFile> earlierForms = List.of();

    /** @param takenKeys the keys that new questions must not have */
    private FormBuilder(DraftFile file, FormJson form, Set<String> takenKeys) {
        this.file = file;
        this.form = form;
        this.takenKeys = takenKeys;
    }

    static FormBuilder edit(DraftFile file) {
        FormBuilder builder = new FormBuilder(file, file.json(), keysInFolder(file));
        DraftFile.all(file.own()).stream()
                .filter(it -> it.isRequest() && ModelFiles.usesForm(it.content(), file.id()))
                .findFirst()
                .ifPresent(request -> {
                    builder.startForm = request.startForm();
                    request.xml().all("userTask").stream()
                            .filter(it -> request.formOf(it).name().equals(file.name()))
                            .findFirst()
                            .ifPresent(it -> builder.after(request, ModelXml.id(it)));
                });
        return builder;
    }

    /** A new form for a task of the process. */
    static FormBuilder create(DraftFile process, BilingualText title) {
        FormBuilder builder =
                create(process.formNamed(process.freeFileId(title.spanish())), title, keysInFolder(process));
        builder.startForm = process.startForm();
        return builder;
    }

    static FormBuilder create(DraftFile file, BilingualText title, Set<String> takenKeys) {
        FormBuilder builder =
                new FormBuilder(file, FormJson.create(file.id(), title.spanish()), new HashSet<>(takenKeys));
        builder.english.put(file.textPrefix(), title.english());
        return builder;
    }

    /** Conditions read an answer by its key, so a new key must not occur in another form. */
    private static Set<String> keysInFolder(DraftFile file) {
        return DraftFile.all(file.own()).stream()
                .filter(it -> it.type() == DraftFile.Type.FORM && it.folder().equals(file.folder()))
                .flatMap(it -> it.schema().stream())
                .flatMap(it -> FormField.flatten(it.fields()).stream())
                .map(FormField::key)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** In a request, the figures and files of this step and of those before it are repeated too. */
    FormBuilder after(DraftFile process, String step) {
        earlierForms = AnswerConditions.doneBy(process, step)
                .map(process::formOf)
                .filter(it -> process.isRequest() && it.exists())
                .toList();
        return this;
    }

    String id() {
        return file.id();
    }

    /** Adds the question that an administrator has described in one of the editor's forms. */
    void add(JsonNode question) {
        BilingualText label = BilingualText.of(question, "label");
        Optional<ObjectNode> first = askedBefore(label);
        if (first.isPresent()) {
            repeat(first.get(), label);
            return;
        }
        String type = question.path("type").asString();
        List<BilingualText> options = BilingualText.of(question, "options").lines();
        FieldType list = options.size() > MAX_RADIO_OPTIONS ? FieldType.SELECT : FieldType.RADIO;
        ObjectNode field = add(
                type.equals(LIST) ? list : FieldType.valueOf(type),
                StringUtils.uncapitalize(Identifiers.pascalCase(label.spanish())),
                label,
                question.path("required").asBoolean(false));
        if (type.equals(FieldType.RADIO.name())) {
            addOption(field, "YES", BilingualText.YES);
            addOption(field, "NO", BilingualText.NO);
        }
        options.forEach(it -> addOption(field, FormJson.freeValue(field, it.spanish()), it));
    }

    /** The field with this label in the start form of the request that this form belongs to, or such a figure or file of an earlier step. */
    private Optional<ObjectNode> askedBefore(BilingualText label) {
        return Stream.concat(
                        withLabel(startForm.stream(), label),
                        withLabel(earlierForms.stream(), label)
                                .filter(it -> it.path("type").asString("").matches("number|filepicker")))
                .findFirst();
    }

    private Stream<ObjectNode> withLabel(Stream<DraftFile> forms, BilingualText label) {
        return forms.filter(it -> !it.name().equals(file.name()))
                .flatMap(it -> it.json().questions().entrySet().stream())
                .filter(it -> !form.questions().containsKey(it.getKey())
                        && it.getKey().equals(it.getValue().path("key").asString("")))
                .map(Map.Entry::getValue)
                .filter(it -> FormJson.label(it)
                        .strip()
                        .equalsIgnoreCase(label.spanish().strip()));
    }

    /** A later step shows the earlier answer, and cannot change what earlier steps have approved. */
    private void repeat(ObjectNode first, BilingualText label) {
        ObjectNode copy = first.deepCopy().put("readonly", true);
        copy.remove(List.of("validate", "conditional", "defaultValue"));
        form.add(copy);
        english.put(file.textPrefix() + "." + copy.path("key").asString(), label.english());
    }

    /** The key gets a number if it is taken. */
    ObjectNode add(FieldType type, String wantedKey, BilingualText label, boolean required) {
        String key = Identifiers.unique(wantedKey, takenKeys::contains);
        takenKeys.add(key);
        english.put(file.textPrefix() + "." + key, label.english());
        return form.add(type, key, label.spanish(), required);
    }

    void addOption(ObjectNode field, String value, BilingualText label) {
        field.withArrayProperty("values").addObject().put("value", value).put("label", label.spanish());
        english.put(file.textPrefix() + "." + field.path("key").asString() + "." + value, label.english());
    }

    /** The form in a draft that contains it. */
    DraftFile save(DraftTexts texts) {
        return texts.withEnglish(file.withContent(form.bytes()), english);
    }
}
