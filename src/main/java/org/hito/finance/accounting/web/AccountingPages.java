package org.hito.finance.accounting.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import org.hito.command.NotACommand;
import org.hito.finance.accounting.AccountingImporter;
import org.hito.finance.accounting.AccountingImports;
import org.hito.finance.accounting.AccountingPreview;
import org.hito.finance.accounting.AccountingReport;
import org.hito.finance.accounting.AccountingReport.ReportedRow;
import org.hito.finance.accounting.AccountingReport.RowOutcome;
import org.hito.initiative.Initiative;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadForm;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;

/** The pages for uploading a spreadsheet of receipts and expenses, and for previewing its import. */
@Controller
@RequestMapping("/initiatives/{id}/movements/imports")
class AccountingPages {

    private final AccountingImporter importer;
    private final AccountingImports imports;
    private final UploadForm form;
    private final InitiativeFrames frames;

    AccountingPages(AccountingImporter importer, AccountingImports imports, UploadForm form, InitiativeFrames frames) {
        this.importer = importer;
        this.imports = imports;
        this.form = form;
        this.frames = frames;
    }

    @GetMapping
    @TodayOnly
    String start(@PathVariable String id, Model model) {
        Initiative initiative = importer.authorised(Ids.ofInitiative(id));
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("place", importer.uploadPath(initiative.id()));
        return "finance/import-new";
    }

    @PostMapping
    @NotACommand(NotACommand.Reason.UPLOAD)
    String upload(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable List<MultipartFile> file,
            HttpServletResponse response,
            Model model) {
        return form.submit(
                importer, Ids.ofInitiative(id), () -> UploadedFile.of(file), model, response, () -> start(id, model));
    }

    @GetMapping("/{upload}")
    @TodayOnly
    String preview(@PathVariable String id, @PathVariable String upload, Model model) {
        Upload opened = importer.open(id, upload);
        if (!opened.mapping().settled()) {
            return "redirect:" + Upload.columnsPath(opened.id());
        }
        AccountingPreview preview = imports.preview(opened);
        AccountingReport report = preview.report();
        List<ReportedRow> added = report.with(RowOutcome.NEW);

        model.addAttribute("shown", frames.of(importer.authorised(Ids.ofInitiative(id))));
        model.addAttribute("place", importer.previewPath(opened));
        model.addAttribute("report", report);
        model.addAttribute("summary", MappingSummary.of(opened.mapping()));
        model.addAttribute("preview", preview);
        model.addAttribute("invalid", report.with(RowOutcome.INVALID));
        model.addAttribute(
                "problems",
                ProblemGroup.of(report.with(RowOutcome.INVALID).stream()
                        .map(it -> new ProblemGroup.Occurrence(it.row(), "", Objects.toString(it.problem(), ""), ""))));
        model.addAttribute(
                "doubtful", added.stream().filter(it -> !it.doubts().isEmpty()).toList());
        model.addAttribute(
                "plain", added.stream().filter(it -> it.doubts().isEmpty()).toList());
        model.addAttribute("refused", report.with(RowOutcome.REFUSED));
        model.addAttribute("different", report.with(RowOutcome.DIFFERENT));
        model.addAttribute("recorded", report.with(RowOutcome.RECORDED));
        return "finance/import";
    }
}
