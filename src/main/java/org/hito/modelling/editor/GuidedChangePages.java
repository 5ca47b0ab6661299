package org.hito.modelling.editor;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.command.NotACommand;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormValidationResult;
import org.hito.form.FormView;
import org.hito.form.HtmlFormDecoder;
import org.hito.modelling.comparison.ReleaseComparison;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.form.TypedForm;
import org.hito.workflow.validation.ModelFault;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import tools.jackson.databind.node.ObjectNode;

/**
 * The model editor's pages for changing a process, form or decision table by filling in a form. They list the file's
 * elements and apply the chosen change, and need no JavaScript.
 */
@Controller
class GuidedChangePages {

    private static final String VIEW = "modelling/editor/change";

    private final Drafts drafts;
    private final DraftTexts texts;
    private final ModelReleases releases;
    private final GuidedChanges changes;
    private final RequestProcessGenerator requests;
    private final MessageSource messages;
    private final ReleaseComparison comparison;

    GuidedChangePages(
            Drafts drafts,
            DraftTexts texts,
            ModelReleases releases,
            GuidedChanges changes,
            RequestProcessGenerator requests,
            MessageSource messages,
            ReleaseComparison comparison) {
        this.drafts = drafts;
        this.texts = texts;
        this.releases = releases;
        this.changes = changes;
        this.requests = requests;
        this.messages = messages;
        this.comparison = comparison;
    }

    @GetMapping("/model-releases/{id}/edit/elements")
    String elements(@PathVariable String id, @RequestParam(name = "file", defaultValue = "") String name, Model model) {
        ModelRelease release = drafts.editable(id);
        DraftFile file = drafts.file(release, name);
        drafts.describe(release, file, model);
        model.addAttribute("offers", changes.offers(file))
                .addAttribute("usualChange", changes.find(file, "").key())
                .addAttribute("forms", formsByNode(file))
                .addAttribute(
                        "outdated",
                        comparison.warnings(release).stream()
                                .filter(it -> it.file().equals(name))
                                .toList())
                .addAttribute("problems", releases.problems(release));
        return "modelling/editor/elements";
    }

    @GetMapping("/model-releases/{id}/edit/change")
    String form(
            @PathVariable String id,
            @RequestParam(name = "file", defaultValue = "") String name,
            @RequestParam(defaultValue = "") String element,
            @RequestParam(name = "change", defaultValue = "") String key,
            Model model,
            Locale locale) {
        ModelRelease release = drafts.editable(id);
        DraftFile file = drafts.file(release, name);
        return show(prompt(release, file, changes.find(file, key), element, model), model, locale);
    }

    @PostMapping("/model-releases/{id}/edit/change")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = Drafts.API)
    String apply(
            @PathVariable String id,
            @RequestParam(name = "file", defaultValue = "") String name,
            @RequestParam(defaultValue = "") String element,
            @RequestParam(name = "change", defaultValue = "") String key,
            @RequestParam(name = "_version", defaultValue = "") String version,
            @RequestParam MultiValueMap<String, String> parameters,
            Model model,
            HttpServletResponse response,
            RedirectAttributes redirect) {
        ModelRelease release = drafts.editable(id);
        DraftFile file = drafts.file(release, name);
        GuidedChange change = changes.find(file, key);
        GuidedChange.Prompt prompt = prompt(release, file, change, element, model);
        parameters.keySet().removeAll(Set.of("file", "element", "change"));
        String view = save(release, prompt, parameters, model, response, redirect, answers -> {
            drafts.requireVersion(file, version);
            return change.apply(file, element, answers);
        });
        if (view.equals(VIEW) && !model.containsAttribute("stale")) {
            model.addAttribute("version", version);
        }
        return view;
    }

    @GetMapping("/model-releases/{id}/edit/request")
    String requestForm(@PathVariable String id, Model model, Locale locale) {
        model.addAttribute("release", drafts.editable(id));
        return show(requests.prompt(), model, locale);
    }

    @PostMapping("/model-releases/{id}/edit/request")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = Drafts.API)
    String createRequest(
            @PathVariable String id,
            @RequestParam MultiValueMap<String, String> parameters,
            Model model,
            HttpServletResponse response,
            RedirectAttributes redirect) {
        ModelRelease release = drafts.editable(id);
        model.addAttribute("release", release);
        return save(
                release,
                requests.prompt(),
                parameters,
                model,
                response,
                redirect,
                answers -> requests.create(releases.ownFiles(release.id()), answers));
    }

    private String show(GuidedChange.Prompt prompt, Model model, Locale locale) {
        model.addAttribute("form", FormView.of(prompt.schema(), prompt.initial(), List.of(), messages, locale));
        return VIEW;
    }

    /** A change is saved only if the draft stays usable. Otherwise the form returns with everything that was typed. */
    private String save(
            ModelRelease release,
            GuidedChange.Prompt prompt,
            MultiValueMap<String, String> parameters,
            Model model,
            HttpServletResponse response,
            RedirectAttributes redirect,
            Function<ObjectNode, DraftFile> change) {
        TypedForm typed = TypedForm.of(prompt.schema(), prompt.initial(), parameters);
        List<FieldError> errors = List.of();
        try {
            if ("save".equals(parameters.getFirst(HtmlFormDecoder.ACTION))) {
                FormValidationResult answers = FormDataValidator.check(
                        prompt.schema(), typed.data(), prompt.initial(), FormDataValidator.Mode.COMPLETE);
                if (answers.ok()) {
                    DraftFile changed = change.apply(answers.data());
                    List<ModelFault> problems = drafts.newProblems(release, changed);
                    if (problems.isEmpty()) {
                        drafts.save(release, changed);
                        redirect.addAttribute("file", changed.name()).addFlashAttribute("notice", "model-editor.saved");
                        return "redirect:/model-releases/{id}/edit/elements";
                    }
                    model.addAttribute("obstacles", problems);
                }
                errors = answers.errors();
                response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            }
        } catch (StateConflict stale) {
            model.addAttribute("stale", true);
            response.setStatus(stale.status().value());
        }
        model.addAttribute("form", typed.redisplay(errors, messages, LocaleContextHolder.getLocale()));
        return VIEW;
    }

    private GuidedChange.Prompt prompt(
            ModelRelease release, DraftFile file, GuidedChange change, String element, Model model) {
        GuidedChange.Item item = change.items(file).stream()
                .filter(it -> it.element().equals(element))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.not-found"));
        drafts.describe(release, file, model);
        model.addAttribute("item", item)
                .addAttribute("change", change.key())
                .addAttribute("lead", texts.message("subject." + change.key(), item.label(), texts.title(file)));
        return change.prompt(file, element);
    }

    /** The file of each node's form, for the nodes of a process that have one. */
    private static Map<String, String> formsByNode(DraftFile file) {
        return file.type() != DraftFile.Type.PROCESS
                ? Map.of()
                : file.xml().all("*").stream()
                        .filter(it -> file.formOf(it).exists())
                        .collect(Collectors.toMap(
                                ModelXml::id, it -> file.formOf(it).name(), (first, second) -> first));
    }
}
