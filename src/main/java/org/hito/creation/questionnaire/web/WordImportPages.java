package org.hito.creation.questionnaire.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.command.NotACommand;
import org.hito.creation.progress.PhaseViews;
import org.hito.creation.progress.TeamSteps;
import org.hito.creation.questionnaire.wordimport.WordImports;
import org.hito.initiative.Initiative;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.TooLarge;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;

/** The pages that take a filled-in questionnaire, and show what it changes. */
@Controller
@RequestMapping("/initiatives/{id}/phases/{phase}/word-imports")
@NotACommand(NotACommand.Reason.UPLOAD)
class WordImportPages {

    private final WordImports imports;
    private final TeamSteps steps;

    WordImportPages(WordImports imports, TeamSteps steps) {
        this.imports = imports;
        this.steps = steps;
    }

    static String path(String id, String phase) {
        return "/initiatives/" + id + "/phases/" + phase + "/word-imports";
    }

    @GetMapping
    @TodayOnly
    String form(@PathVariable String id, @PathVariable String phase, Model model) {
        describe(id, phase, model);
        return "creation/word-upload";
    }

    @PostMapping(consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    String upload(
            @PathVariable String id,
            @PathVariable String phase,
            @RequestParam MultipartFile file,
            Model model,
            HttpServletResponse response)
            throws IOException {
        try {
            return "redirect:" + path(id, phase) + "/" + imports.upload(id, PhaseViews.phase(phase), file);
        } catch (BadInput | TooLarge refused) {
            response.setStatus(refused.status().value());
            model.addAttribute("refused", refused);
            return form(id, phase, model);
        }
    }

    @GetMapping("/{import}")
    @TodayOnly
    String preview(
            @PathVariable String id, @PathVariable String phase, @PathVariable("import") String upload, Model model) {
        describe(id, phase, model);
        model.addAttribute("preview", imports.get(id, PhaseViews.phase(phase), upload));
        return "creation/word-import";
    }

    @PostMapping("/{import}/confirm")
    String confirm(@PathVariable String id, @PathVariable String phase, @PathVariable("import") String upload) {
        return "redirect:" + path(id, phase) + "/"
                + imports.confirm(id, PhaseViews.phase(phase), upload).id();
    }

    private void describe(String id, String phase, Model model) {
        Initiative initiative = steps.initiativeOfTeam(id);
        model.addAttribute("subject", initiative);
        model.addAttribute("phaseOfFile", PhaseViews.phase(phase));
        model.addAttribute("phasePage", "/initiatives/" + initiative.id() + "/phases/" + phase);
        model.addAttribute("writable", initiative.status().workPermission().isGranted());
    }
}
