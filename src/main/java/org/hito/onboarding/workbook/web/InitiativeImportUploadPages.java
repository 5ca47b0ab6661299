package org.hito.onboarding.workbook.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.hito.command.NotACommand;
import org.hito.creation.importing.ImportInitiativeCommand;
import org.hito.onboarding.workbook.InitiativeImportTemplate;
import org.hito.onboarding.workbook.InitiativeImporter;
import org.hito.platform.past.TodayOnly;
import org.hito.spreadsheet.upload.UploadForm;
import org.hito.spreadsheet.upload.UploadedFile;
import org.hito.workflow.task.command.FormCommands;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;

/** The pages for uploading the workbook that imports an initiative, and for downloading its template. */
@Controller
class InitiativeImportUploadPages {

    private static final String WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private final InitiativeImporter importer;
    private final UploadForm uploadForm;
    private final InitiativeImportTemplate template;
    private final FormCommands forms;

    InitiativeImportUploadPages(
            InitiativeImporter importer, UploadForm uploadForm, InitiativeImportTemplate template, FormCommands forms) {
        this.importer = importer;
        this.uploadForm = uploadForm;
        this.template = template;
        this.forms = forms;
    }

    @TodayOnly
    @GetMapping("/initiatives/brought-in/file")
    String blank() {
        forms.form(ImportInitiativeCommand.class, null);
        return "creation/arrival-file";
    }

    @PostMapping("/initiatives/brought-in/file")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/workbook-imports")
    String upload(
            @RequestParam(required = false) @Nullable List<MultipartFile> file,
            Model model,
            HttpServletResponse response) {
        return uploadForm.submit(importer, null, () -> UploadedFile.of(file), model, response, this::blank);
    }

    @TodayOnly
    @GetMapping({"/initiatives/brought-in/template.xlsx", "/api/initiatives/brought-in/template.xlsx"})
    @Operation(
            operationId = "arrivalSheet_template",
            summary = "Download the workbook template for an existing initiative")
    void template(HttpServletResponse response) throws IOException {
        forms.form(ImportInitiativeCommand.class, null);
        byte[] file = template.write();
        response.setContentType(WORKBOOK);
        response.setHeader("Content-Disposition", "attachment; filename=\"hito.xlsx\"");
        response.getOutputStream().write(file);
    }
}
