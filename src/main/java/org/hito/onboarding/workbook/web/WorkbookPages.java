package org.hito.onboarding.workbook.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.NotACommand;
import org.hito.onboarding.workbook.HistoricalDataAccess;
import org.hito.onboarding.workbook.InitiativeImporter;
import org.hito.onboarding.workbook.WorkbookImports;
import org.hito.onboarding.workbook.WorkbookPreview;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadForm;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The pages that preview the import of an initiative's workbook, and that upload more historical data for an initiative
 * that is already imported.
 */
@Controller
class WorkbookPages {

    private final InitiativeImporter importer;
    private final WorkbookImports workbooks;
    private final HistoricalDataAccess access;
    private final Imports imports;
    private final UploadForm uploadForm;

    WorkbookPages(
            InitiativeImporter importer,
            WorkbookImports workbooks,
            HistoricalDataAccess access,
            Imports imports,
            UploadForm uploadForm) {
        this.importer = importer;
        this.workbooks = workbooks;
        this.access = access;
        this.imports = imports;
        this.uploadForm = uploadForm;
    }

    @TodayOnly
    @GetMapping("/initiatives/{id}/arrival/workbook")
    String later(@PathVariable String id, Model model) {
        model.addAttribute("shown", access.importable(Ids.ofInitiative(id)));
        return "onboarding/past-file";
    }

    @PostMapping("/initiatives/{id}/arrival/workbook")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/workbook-imports")
    String upload(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable List<MultipartFile> file,
            Model model,
            HttpServletResponse response) {
        return uploadForm.submit(
                importer, Ids.ofInitiative(id), () -> UploadedFile.of(file), model, response, () -> later(id, model));
    }

    @TodayOnly
    @GetMapping("/imports/initiative/{id}")
    String show(@PathVariable UUID id, Model model) {
        Upload upload = imports.open(importer, id);
        Mapping mapping = upload.mapping();
        if (!mapping.settled()) {
            return "redirect:" + Upload.columnsPath(id);
        }
        WorkbookPreview preview = workbooks.preview(upload);
        model.addAttribute("upload", upload);
        model.addAttribute("uploadPath", importer.uploadPath(upload.scope()));
        model.addAttribute("read", preview);
        Map<Boolean, List<ImportWarning>> warnings =
                preview.warnings().stream().collect(Collectors.partitioningBy(it -> it.question() != null));
        model.addAttribute("questions", warnings.get(true));
        model.addAttribute("notes", warnings.get(false));
        model.addAttribute("fitsForm", importer.fitsForm(upload));
        model.addAttribute("summary", MappingSummary.of(mapping));
        model.addAttribute(
                "answers",
                preview.faults().isEmpty() && upload.scope() == null
                        ? importer.values(mapping, preview.data())
                        : List.of());
        return "onboarding/arrival-preview";
    }

    @PostMapping("/imports/initiative/{id}")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    String fillForm(@PathVariable UUID id, RedirectAttributes flash) {
        if (!importer.saveAsDraft(imports.open(importer, id))) {
            return "redirect:" + InitiativeImporter.previewPath(id);
        }
        flash.addFlashAttribute("notice", "creation.arrival.file.shown");
        return "redirect:/initiatives/brought-in";
    }
}
