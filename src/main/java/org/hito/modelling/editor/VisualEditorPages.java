package org.hito.modelling.editor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.command.NotACommand;
import org.hito.form.FormOption;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.text.Verbatim;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.validation.ProtectedElements;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Opens a file in its bpmn.io editor, and saves it. */
@Controller
class VisualEditorPages {

    private static final String LABEL = "model-editor.library.";

    /** What the page's script needs. */
    record Settings(
            String file,
            String content,
            String textPrefix,
            Map<String, String> english,
            Collection<String> protectedIds,
            boolean extensible,
            Map<String, String> labels) {}

    private final Drafts drafts;
    private final DraftTexts texts;
    private final ModelReleases releases;
    private final AssigneeOptions assigneeOptions;
    private final AnswerConditions conditions;

    VisualEditorPages(
            Drafts drafts,
            DraftTexts texts,
            ModelReleases releases,
            AssigneeOptions assigneeOptions,
            AnswerConditions conditions) {
        this.drafts = drafts;
        this.texts = texts;
        this.releases = releases;
        this.assigneeOptions = assigneeOptions;
        this.conditions = conditions;
    }

    @GetMapping(path = "/model-releases/{id}/edit", params = "file")
    String editor(@PathVariable String id, @RequestParam("file") String name, Model model, Locale locale) {
        ModelRelease release = drafts.editable(id);
        DraftFile file = drafts.file(release, name);
        describe(release, file, model);
        Settings settings = new Settings(
                name,
                new String(file.content(), UTF_8),
                file.textPrefix(),
                texts.english(file),
                protectedIds(file),
                file.acceptsSteps(),
                labels(locale));
        model.addAttribute("settings", JsonMapper.shared().writeValueAsString(settings));
        if (file.type() == DraftFile.Type.PROCESS) {
            model.addAttribute("performers", assigneeOptions.options(file, locale))
                    .addAttribute(
                            "forms",
                            files(
                                    file,
                                    it -> it.type() == DraftFile.Type.FORM
                                            && it.folder().equals(file.folder())))
                    .addAttribute(
                            "tables",
                            files(
                                    file,
                                    it -> it.type() == DraftFile.Type.TABLE
                                            && !it.shipped().exists()))
                    .addAttribute(
                            "conditions",
                            conditions.all(file).stream()
                                    .filter(it -> !it.needsNumber())
                                    .map(it -> new FormOption(it.expression(), it.label()))
                                    .toList());
        }
        return "modelling/editor/editor";
    }

    /** Answers with the draft's problems and the file's new version. */
    @PostMapping("/model-releases/{id}/edit")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = Drafts.API)
    String save(
            @PathVariable String id,
            @RequestParam(name = "file", defaultValue = "") String name,
            @RequestParam(defaultValue = "") String version,
            @RequestParam(defaultValue = "") @Verbatim String content,
            @RequestParam(defaultValue = "{}") @Verbatim String english,
            Model model) {
        ModelRelease release = drafts.editable(id);
        DraftFile file = drafts.file(release, name);
        drafts.requireVersion(file, version);
        DraftFile changed = texts.withEnglish(file.withContent(content.getBytes(UTF_8)), parseTexts(english));
        drafts.save(release, changed);
        describe(release, changed, model);
        return "modelling/editor/parts :: check";
    }

    private void describe(ModelRelease release, DraftFile file, Model model) {
        drafts.describe(release, file, model);
        model.addAttribute("problems", releases.problems(release))
                .addAttribute("selectable", file.type() != DraftFile.Type.TABLE);
    }

    private List<FormOption> files(DraftFile process, Predicate<DraftFile> wanted) {
        return DraftFile.all(process.own()).stream()
                .filter(wanted)
                .map(it -> new FormOption(it.id(), texts.title(it)))
                .sorted(Comparator.comparing(FormOption::label))
                .toList();
    }

    /** Hito's code names some process elements, and its reports read every question of a shipped form. */
    private static Collection<String> protectedIds(DraftFile file) {
        if (file.type() == DraftFile.Type.FORM && file.shipped().exists()) {
            Map<String, ObjectNode> questions = file.json().questions();
            questions.keySet().retainAll(file.shipped().json().questions().keySet());
            return questions.values().stream()
                    .map(it -> it.path("id").asString(""))
                    .toList();
        }
        return file.type() == DraftFile.Type.PROCESS
                ? ProtectedElements.of(file.name(), ShippedModels.files())
                : List.of();
    }

    private static Map<String, String> labels(Locale locale) {
        ResourceBundle bundle = ResourceBundle.getBundle(
                "i18n/model-editor-library",
                locale,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
        return bundle.keySet().stream()
                .collect(Collectors.toMap(it -> it.substring(LABEL.length()), bundle::getString));
    }

    private static Map<String, String> parseTexts(String json) {
        try {
            return JsonMapper.shared()
                    .readTree(json)
                    .propertyStream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, it -> it.getValue().asString("")));
        } catch (JacksonException malformed) {
            throw new UnreadableFile();
        }
    }
}
