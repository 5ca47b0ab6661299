package org.hito.results.base.web;

import jakarta.servlet.http.HttpServletResponse;
import java.time.LocalDate;
import java.util.Map;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Redirect;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.platform.Ids;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.TooLarge;
import org.hito.platform.servlet.LargeUploadRoute;
import org.hito.results.base.BusinessBases;
import org.hito.results.base.DefineClusterCodes;
import org.hito.results.base.ExtractDetails;
import org.hito.results.base.PendingExtracts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The pages that show an initiative's business base (all firms of its cluster) and upload extracts of the mercantile
 * register.
 */
@Controller
class BusinessBasePages {

    private final BusinessBases bases;
    private final PendingExtracts pending;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Commands commands;

    BusinessBasePages(
            BusinessBases bases,
            PendingExtracts pending,
            InitiativeAccess access,
            InitiativeFrames frames,
            Commands commands) {
        this.bases = bases;
        this.pending = pending;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
    }

    @Bean
    static SectionPage businessBaseSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 70, "base.title", "/business-base")
                .rarelyUsed();
    }

    @Bean
    static LargeUploadRoute extractUpload() {
        return new LargeUploadRoute(BusinessBases.PAGE);
    }

    @GetMapping(BusinessBases.PAGE)
    String show(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("base", bases.of(initiative));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("mayChange", commands.permits(DefineClusterCodes.class, initiative));
        model.addAttribute("pending", pending.find(initiative).orElse(null));
        return "results/business-base";
    }

    @PostMapping(path = BusinessBases.PAGE, consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    String load(
            @PathVariable String id,
            @RequestParam MultipartFile file,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate asOf,
            @RequestParam(defaultValue = "") String source,
            @RequestParam(required = false) @Nullable Integer ciiuRevision,
            Model model,
            RedirectAttributes flash,
            HttpServletResponse response) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        try {
            boolean counted =
                    pending.start(initiative, file.getResource(), new ExtractDetails(asOf, source, ciiuRevision));
            return (counted ? back(id).notice("base.loaded") : back(id)).send(flash);
        } catch (BadInput | TooLarge | WrongFileType rejection) {
            model.addAttribute("typedDate", asOf);
            model.addAttribute("typedSource", source);
            model.addAttribute("typedRevision", ciiuRevision);
            return reject(id, rejection, model, response);
        }
    }

    @PostMapping(BusinessBases.PAGE + "/answers")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api" + BusinessBases.PAGE)
    String answer(
            @PathVariable String id,
            @RequestParam Map<String, String> fields,
            Model model,
            RedirectAttributes flash,
            HttpServletResponse response) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        String upload = fields.getOrDefault("upload", "");
        if (fields.containsKey("discard")) {
            pending.discard(initiative, upload);
            return back(id).send(flash);
        }
        try {
            if (pending.resume(initiative, upload, fields)) {
                return back(id).notice("base.loaded").send(flash);
            }
            throw new BadInput("problem.extract-unanswered");
        } catch (BadInput | TooLarge rejection) {
            model.addAttribute("submitted", true);
            return reject(id, rejection, model, response);
        }
    }

    private String reject(String id, ProblemException rejection, Model model, HttpServletResponse response) {
        response.setStatus(rejection.status().value());
        model.addAttribute("rejection", rejection);
        return show(id, model);
    }

    private static Redirect back(String id) {
        return new Redirect(BusinessBases.PAGE.replace("{id}", id), Map.of());
    }
}
