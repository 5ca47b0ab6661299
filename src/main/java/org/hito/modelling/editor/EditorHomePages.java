package org.hito.modelling.editor;

import java.io.IOException;
import java.text.Collator;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.hito.command.NotACommand;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.InvisibleCharacters;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The start page of the model editor, and the creation of new files in a draft. */
@Controller
class EditorHomePages {

    private static final int MAX_TITLE = 80;

    record FileLine(String name, String title, DraftFile.Type type, String folder, boolean own, boolean guided) {}

    private final Drafts drafts;
    private final DraftTexts texts;
    private final ModelReleases releases;
    private final GuidedChanges changes;

    EditorHomePages(Drafts drafts, DraftTexts texts, ModelReleases releases, GuidedChanges changes) {
        this.drafts = drafts;
        this.texts = texts;
        this.releases = releases;
        this.changes = changes;
    }

    @GetMapping("/model-releases/{id}/edit")
    String home(@PathVariable String id, Model model, Locale locale) {
        ModelRelease release = drafts.editable(id);
        // The phases and their forms are changed most often, so they come first.
        List<FileLine> files = DraftFile.all(releases.ownFiles(release.id())).stream()
                .map(it ->
                        new FileLine(it.name(), texts.title(it), it.type(), it.folder(), it.isOwn(), changes.anyIn(it)))
                .sorted(Comparator.comparing((FileLine it) -> !it.name().matches("forms/creation/.*|.*/phase-.*"))
                        .thenComparing(FileLine::title, Collator.getInstance(locale)))
                .toList();
        Map<DraftFile.Type, Map<String, List<FileLine>>> byType = files.stream()
                .filter(FileLine::guided)
                .collect(Collectors.groupingBy(FileLine::type, TreeMap::new, byFolder()));
        model.addAttribute("release", release)
                .addAttribute("files", byType)
                .addAttribute("processes", byType.get(DraftFile.Type.PROCESS))
                .addAttribute(
                        "otherFiles", files.stream().filter(it -> !it.guided()).collect(byFolder()))
                .addAttribute("ownFiles", files.stream().filter(FileLine::own).toList())
                .addAttribute("maxTitle", MAX_TITLE)
                .addAttribute("problems", releases.problems(release));
        return "modelling/editor/home";
    }

    private static Collector<FileLine, ?, Map<String, List<FileLine>>> byFolder() {
        return Collectors.groupingBy(FileLine::folder, LinkedHashMap::new, Collectors.toList());
    }

    /** Adds an empty form or a decision table where the given process finds it. */
    @PostMapping("/model-releases/{id}/edit/new")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = Drafts.API)
    String create(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String file,
            @RequestParam(defaultValue = "") String title,
            @RequestParam(defaultValue = "false") boolean table,
            RedirectAttributes redirect)
            throws IOException {
        ModelRelease release = drafts.editable(id);
        DraftFile process = drafts.file(release, file);
        if (title.isBlank() || title.length() > MAX_TITLE || InvisibleCharacters.hasForbiddenInLine(title)) {
            throw new BadInput("problem.model-editor-title", MAX_TITLE);
        }
        String fileId = process.freeFileId(title);
        DraftFile created = table
                ? new DraftFile("bpmn/" + process.folder() + "/" + fileId + ".dmn", process.own())
                        .withContent(newTable(fileId, title.strip()))
                : process.formNamed(fileId)
                        .withContent(FormJson.create(fileId, title.strip()).bytes());
        drafts.save(release, created);
        redirect.addAttribute("file", created.name());
        return "redirect:/model-releases/{id}/edit";
    }

    private static byte[] newTable(String id, String title) throws IOException {
        ModelXml table = new ModelXml(new ClassPathResource("model-editor/new-table.xml").getContentAsByteArray());
        table.first("decision").setAttribute("id", id);
        table.first("decision").setAttribute("name", title);
        return table.bytes();
    }
}
