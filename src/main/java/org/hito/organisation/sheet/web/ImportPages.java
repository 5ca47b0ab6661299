package org.hito.organisation.sheet.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.sheet.ActorImport;
import org.hito.organisation.sheet.ActorImports;
import org.hito.organisation.sheet.AskedColumns;
import org.hito.organisation.sheet.Column;
import org.hito.organisation.sheet.ColumnsTold;
import org.hito.organisation.sheet.ColumnsUnclear;
import org.hito.organisation.sheet.FileCorrections;
import org.hito.organisation.sheet.ImportProgress;
import org.hito.platform.BadInput;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.ProblemException;
import org.hito.platform.past.TodayOnly;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Bringing a spreadsheet, looking at what it holds, and importing it. */
@Controller
@RequestMapping("/actors/imports")
class ImportPages {

    private static final int SAMPLE = 5;
    private static final int SIMILAR = 50;

    private final ActorImports imports;
    private final AskedColumns columns;
    private final FileCorrections corrections;
    private final ImportProgress progress;
    private final Organisations organisations;
    private final ImportJson json;
    private final MessageSource texts;

    ImportPages(
            ActorImports imports,
            AskedColumns columns,
            FileCorrections corrections,
            ImportProgress progress,
            Organisations organisations,
            ImportJson json,
            MessageSource texts) {
        this.imports = imports;
        this.columns = columns;
        this.corrections = corrections;
        this.progress = progress;
        this.organisations = organisations;
        this.json = json;
        this.texts = texts;
    }

    @TodayOnly
    @GetMapping
    String bring(Model model) {
        organisations.mustBeKept();
        model.addAttribute("underWay", progress.mine().orElse(null));
        model.addAttribute("last", imports.last().orElse(null));
        return "actor/import-new";
    }

    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/actor-imports")
    @PostMapping
    String read(@RequestParam MultipartFile file, RedirectAttributes flash) throws IOException {
        if (file.isEmpty()) {
            return refused(new BadInput("problem.actor-import-no-file"), flash);
        }
        try {
            AskedColumns.Brought brought = columns.bring(UploadedSheet.name(file), file.getBytes());
            return brought.read() == null
                    ? "redirect:/actors/imports/waiting/" + brought.file()
                    : "redirect:/actors/imports/" + brought.read().id();
        } catch (ProblemException refusal) {
            organisations.mustBeKept();
            return refused(refusal, flash);
        }
    }

    /** What the columns of a file hold, where its headings do not say it or were understood wrongly. */
    @TodayOnly
    @GetMapping("/waiting/{id}")
    String ask(@PathVariable String id, Model model) {
        return asked(of(id), null, model);
    }

    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/actor-imports")
    @PostMapping("/waiting/{id}")
    String answered(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable List<@Nullable Column> column,
            @RequestParam(required = false) @Nullable ActorKind kind,
            Model model,
            HttpServletResponse response) {
        ColumnsTold told = new ColumnsTold(column, kind);
        try {
            return "redirect:/actors/imports/" + columns.answered(of(id), told).id();
        } catch (ColumnsUnclear unclear) {
            response.setStatus(unclear.status().value());
            model.addAttribute("notice", text(unclear));
            model.addAttribute("noticeTone", "bad");
            return asked(of(id), told, model);
        }
    }

    private String asked(UUID id, @Nullable ColumnsTold told, Model model) {
        model.addAttribute("asked", columns.asked(id, told));
        model.addAttribute("id", id);
        model.addAttribute("choices", Column.values());
        model.addAttribute("kinds", ActorKind.values());
        return "actor/import-columns";
    }

    @TodayOnly
    @GetMapping("/{id}")
    String preview(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        ActorImport read = imports.get(of(id));
        model.addAttribute("read", json.of(read, imports.toMend(read, after, PageLimit.DEFAULT)));
        model.addAttribute("file", read.file());
        model.addAttribute("first", after == null);
        model.addAttribute(
                "corrections", corrections.of(read, null, PageLimit.DEFAULT).items());
        model.addAttribute("sample", imports.sample(read, SAMPLE));
        model.addAttribute("similar", imports.similar(read, null, SIMILAR).items());
        return "actor/import";
    }

    private String refused(ProblemException refusal, RedirectAttributes flash) {
        flash.addFlashAttribute("noticeTone", "bad");
        flash.addFlashAttribute("notice", text(refusal));
        return "redirect:/actors/imports";
    }

    private String text(ProblemException refusal) {
        return texts.getMessage(refusal.messageKey(), refusal.args(), LocaleContextHolder.getLocale());
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.actor-import-not-found");
    }
}
