package org.hito.modelling.editor;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.hito.command.NotACommand;
import org.hito.form.FieldError;
import org.hito.form.FieldType;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormTexts;
import org.hito.form.FormView;
import org.hito.form.HtmlFormDecoder;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.form.TypedForm;
import org.hito.workflow.validation.TaskAssignment;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.w3c.dom.Element;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The model editor's preview, which shows a form or a task as its users will see it. Answers are validated but not
 * stored.
 */
@Controller
class PreviewPages {

    record TaskPreview(
            String name,
            String instructions,
            String who,
            @Nullable Integer dueDays) {}

    private final ModelReleases releases;
    private final Drafts drafts;
    private final DraftTexts texts;
    private final AssigneeOptions assigneeOptions;
    private final MessageSource messages;

    PreviewPages(
            ModelReleases releases,
            Drafts drafts,
            DraftTexts texts,
            AssigneeOptions assigneeOptions,
            MessageSource messages) {
        this.releases = releases;
        this.drafts = drafts;
        this.texts = texts;
        this.assigneeOptions = assigneeOptions;
        this.messages = messages;
    }

    @GetMapping("/model-releases/{id}/preview")
    String preview(
            @PathVariable String id,
            @RequestParam(name = "file", defaultValue = "") String name,
            @RequestParam(defaultValue = "") String element,
            Model model,
            Locale locale) {
        load(id, name, element, model, locale)
                .ifPresent(schema -> model.addAttribute(
                        "form",
                        FormView.of(schema, JsonNodeFactory.instance.objectNode(), List.of(), messages, locale)));
        return "modelling/editor/preview";
    }

    /** The parameters start with an underscore, so that they cannot collide with the form's fields. */
    @PostMapping("/model-releases/{id}/preview")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    String tryOut(
            @PathVariable String id,
            @RequestParam(name = "_file", defaultValue = "") String name,
            @RequestParam(name = "_element", defaultValue = "") String element,
            @RequestParam MultiValueMap<String, String> parameters,
            Model model,
            Locale locale) {
        load(id, name, element, model, locale).ifPresent(schema -> {
            TypedForm typed = TypedForm.of(schema, JsonNodeFactory.instance.objectNode(), parameters);
            boolean check = "check".equals(parameters.getFirst(HtmlFormDecoder.ACTION));
            List<FieldError> errors = check
                    ? FormDataValidator.check(schema, typed.data(), typed.initial(), FormDataValidator.Mode.COMPLETE)
                            .errors()
                            .stream()
                            .filter(error -> schema.field(error.field())
                                    .filter(PreviewPages::needsInitiative)
                                    .isEmpty())
                            .toList()
                    : List.of();
            model.addAttribute("form", typed.redisplay(errors, messages, locale))
                    .addAttribute("accepted", check && errors.isEmpty());
        });
        return "modelling/editor/preview";
    }

    private static boolean needsInitiative(FormField field) {
        return field.type() == FieldType.FILES
                || (field.type().isChoice() && field.options().isEmpty());
    }

    private Optional<FormSchema> load(String id, String name, String element, Model model, Locale locale) {
        ModelRelease release = releases.visible(id);
        DraftFile file = drafts.file(release, name);
        drafts.describe(release, file, model);
        model.addAttribute("element", element)
                .addAttribute("editable", releases.mayEdit(release).denial().isEmpty());
        if (file.type() == DraftFile.Type.FORM) {
            return localised(file);
        }
        Element task = file.xml().where("*", "id", element).stream()
                .filter(it -> it.hasAttributeNS(ModelXml.CAMUNDA, "formRef") || ProcessGraph.is(it, "userTask"))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.not-found"));
        if (ProcessGraph.is(task, "startEvent")) {
            return localised(file.formOf(task));
        }
        FormTexts translations = texts.translations(file);
        String key = file.id() + "." + element;
        model.addAttribute(
                "task",
                new TaskPreview(
                        translations.text(key).orElse(task.getAttribute("name")),
                        translations.text(key + ".documentation").orElse(ModelXml.text(task, "documentation")),
                        assigneeOptions.label(file, AssigneeOptions.of(task), locale),
                        TaskAssignment.of(it -> task.getAttributeNS(ModelXml.CAMUNDA, it))
                                .workingDays()));
        return localised(file.formOf(task));
    }

    private Optional<FormSchema> localised(DraftFile form) {
        return form.schema().map(it -> it.localised(texts.translations(form)));
    }
}
