package org.hito.results.base.web;

import jakarta.servlet.http.HttpServletResponse;
import java.time.LocalDate;
import java.util.Map;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Redirect;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.InitiativeSection;
import org.hito.initiative.SectionPage;
import org.hito.platform.BadInput;
import org.hito.platform.Ids;
import org.hito.platform.TooLarge;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.web.LargeUpload;
import org.hito.results.base.BusinessBases;
import org.hito.results.base.DefineClusterCodes;
import org.hito.results.base.LoadExtract;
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

/** Shows the business base and takes extracts. */
@Controller
class BusinessBasePages {

    private final BusinessBases bases;
    private final LoadExtract load;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Commands commands;

    BusinessBasePages(
            BusinessBases bases,
            LoadExtract load,
            InitiativeAccess access,
            InitiativeFrames frames,
            Commands commands) {
        this.bases = bases;
        this.load = load;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
    }

    @Bean
    static SectionPage businessBaseSectionPage() {
        return SectionPage.of(InitiativeSection.FIRMS, 25, "base.title", "/business-base");
    }

    @Bean
    static LargeUpload extractUpload() {
        return new LargeUpload(BusinessBases.PAGE);
    }

    @GetMapping(BusinessBases.PAGE)
    String show(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("base", bases.of(initiative));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("mayChange", commands.permits(DefineClusterCodes.class, initiative));
        return "results/business-base";
    }

    @PostMapping(path = BusinessBases.PAGE, consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    String load(
            @PathVariable String id,
            @RequestParam MultipartFile file,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate asOf,
            @RequestParam(defaultValue = "") String source,
            Model model,
            RedirectAttributes flash,
            HttpServletResponse response) {
        try {
            load.execute(access.visible(Ids.ofInitiative(id)), file.getResource(), asOf, source);
            return new Redirect(BusinessBases.PAGE.replace("{id}", id), Map.of())
                    .notice("base.loaded")
                    .send(flash);
        } catch (BadInput | TooLarge | WrongFileType rejection) {
            response.setStatus(rejection.status().value());
            model.addAttribute("rejection", rejection);
            model.addAttribute("typedDate", asOf);
            model.addAttribute("typedSource", source);
            return show(id, model);
        }
    }
}
