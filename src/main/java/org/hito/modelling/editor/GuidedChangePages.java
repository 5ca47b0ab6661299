package org.hito.modelling.editor;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.hito.command.NotACommand;
import org.hito.form.FieldError;
import org.hito.form.FormBody;
import org.hito.form.FormData;
import org.hito.form.FormOutcome;
import org.hito.form.FormView;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.TypedForm;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Lists the elements of a file, and shows and applies the guided change of one. These pages need no script. */
@Controller
class GuidedChangePages {

    private final Drafts drafts;
    private final ModelReleases releases;
    private final List<GuidedChange> changes;
    private final MessageSource messages;

    GuidedChangePages(Drafts drafts, ModelReleases releases, List<GuidedChange> changes, MessageSource messages) {
        this.drafts = drafts;
        this.releases = releases;
        this.changes = changes;
        this.messages = messages;
    }

    @GetMapping("/model-releases/{id}/edit/elements")
    String elements(@PathVariable String id, @RequestParam(name = "file", defaultValue = "") String name, Model model) {
        ModelRelease release = drafts.editable(id);
        DraftFile file = drafts.file(release, name);
        drafts.describe(release, file, model);
        model.addAttribute("items", changeOf(file).items(file)).addAttribute("problems", releases.problems(release));
        return "model-editor/elements";
    }

    @GetMapping("/model-releases/{id}/edit/change")
    String form(
            @PathVariable String id,
            @RequestParam(name = "file", defaultValue = "") String name,
            @RequestParam(defaultValue = "") String element,
            Model model,
            Locale locale) {
        ModelRelease release = drafts.editable(id);
        GuidedChange.Prompt prompt = prompt(release, drafts.file(release, name), element, model);
        model.addAttribute("form", FormView.of(prompt.schema(), prompt.initial(), List.of(), messages, locale));
        return "model-editor/change";
    }

    /** A rejected change shows the form again with everything that was typed. */
    @PostMapping("/model-releases/{id}/edit/change")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = Drafts.API)
    String apply(
            @PathVariable String id,
            @RequestParam(name = "file", defaultValue = "") String name,
            @RequestParam(defaultValue = "") String element,
            @RequestParam(name = "_version", defaultValue = "") String version,
            @RequestParam MultiValueMap<String, String> parameters,
            Model model,
            Locale locale,
            HttpServletResponse response,
            RedirectAttributes redirect) {
        ModelRelease release = drafts.editable(id);
        DraftFile file = drafts.file(release, name);
        GuidedChange.Prompt prompt = prompt(release, file, element, model);
        parameters.keySet().removeAll(Set.of("file", "element"));
        TypedForm typed = TypedForm.of(prompt.schema(), prompt.initial(), parameters);
        List<FieldError> errors = List.of();
        try {
            if ("save".equals(parameters.getFirst(FormBody.ACTION))) {
                drafts.requireVersion(file, version);
                FormOutcome answers =
                        FormData.check(prompt.schema(), typed.data(), prompt.initial(), FormData.Mode.COMPLETE);
                if (answers.ok()) {
                    drafts.save(release, changeOf(file).apply(file, element, answers.data()));
                    redirect.addAttribute("file", name).addFlashAttribute("notice", "model-editor.saved");
                    return "redirect:/model-releases/{id}/edit/elements";
                }
                errors = answers.errors();
                response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            }
            model.addAttribute("version", version);
        } catch (StateMoved stale) {
            model.addAttribute("stale", true);
            response.setStatus(stale.status().value());
        }
        model.addAttribute("form", typed.again(errors, messages, locale));
        return "model-editor/change";
    }

    private GuidedChange.Prompt prompt(ModelRelease release, DraftFile file, String element, Model model) {
        GuidedChange change = changeOf(file);
        drafts.describe(release, file, model);
        model.addAttribute(
                "item",
                change.items(file).stream()
                        .filter(it -> it.element().equals(element))
                        .findFirst()
                        .orElseThrow(() -> new NotFound("problem.not-found")));
        return change.prompt(file, element);
    }

    private GuidedChange changeOf(DraftFile file) {
        return changes.stream()
                .filter(it -> it.type() == file.type())
                .findFirst()
                .orElseThrow();
    }
}
