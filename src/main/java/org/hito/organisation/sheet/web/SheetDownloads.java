package org.hito.organisation.sheet.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import org.hito.organisation.register.OrganisationFilter;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.web.OrganisationQuery;
import org.hito.organisation.sheet.ImportErrorWorkbook;
import org.hito.organisation.sheet.OrganisationImportLoader;
import org.hito.organisation.sheet.RegisterExport;
import org.hito.organisation.sheet.SheetFormat;
import org.hito.platform.Ids;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.past.TodayOnly;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;

/**
 * Serves the spreadsheet downloads of the organisation register: the filtered export, the import template and the invalid
 * rows of an import.
 */
@Controller
class SheetDownloads {

    private final Organisations organisations;
    private final RegisterExport export;
    private final OrganisationImportLoader imports;
    private final ImportErrorWorkbook errorWorkbook;

    SheetDownloads(
            Organisations organisations,
            RegisterExport export,
            OrganisationImportLoader imports,
            ImportErrorWorkbook errorWorkbook) {
        this.organisations = organisations;
        this.export = export;
        this.imports = imports;
        this.errorWorkbook = errorWorkbook;
    }

    @GetMapping({"/actors.csv", "/api/actors.csv"})
    @ExpensiveExport
    @Operation(summary = "Export organisations as a CSV file that can be imported again")
    void csv(@ParameterObject @ModelAttribute OrganisationQuery asked, Locale locale, HttpServletResponse response)
            throws IOException {
        write(SheetFormat.CSV, asked, locale, response);
    }

    @GetMapping({"/actors.xlsx", "/api/actors.xlsx"})
    @ExpensiveExport
    @Operation(summary = "Export organisations as a workbook that can be imported again")
    void xlsx(@ParameterObject @ModelAttribute OrganisationQuery asked, Locale locale, HttpServletResponse response)
            throws IOException {
        write(SheetFormat.XLSX, asked, locale, response);
    }

    @TodayOnly
    @GetMapping({"/actors/imports/template.csv", "/api/actor-imports/template.csv"})
    @Operation(summary = "Download the CSV template for importing organisations")
    void csvTemplate(Locale locale, HttpServletResponse response) throws IOException {
        template(SheetFormat.CSV, locale, response);
    }

    @TodayOnly
    @GetMapping({"/actors/imports/template.xlsx", "/api/actor-imports/template.xlsx"})
    @Operation(summary = "Download the workbook template for importing organisations")
    void xlsxTemplate(Locale locale, HttpServletResponse response) throws IOException {
        template(SheetFormat.XLSX, locale, response);
    }

    @TodayOnly
    @GetMapping({"/actors/imports/{id}/to-mend.xlsx", "/api/actor-imports/{id}/to-mend.xlsx"})
    @Operation(
            summary = "Download the invalid rows of an import as a workbook",
            description =
                    "Invalid cells are coloured, and the last column says how to fix them. Upload the corrected workbook again.")
    void toMend(@PathVariable String id, Locale locale, HttpServletResponse response) throws IOException {
        byte[] content = errorWorkbook.of(imports.get(Ids.of(id, "problem.actor-import-not-found")), locale);
        startDownload(SheetFormat.XLSX, "to-mend", response).write(content);
    }

    private void write(SheetFormat format, OrganisationQuery query, Locale locale, HttpServletResponse response)
            throws IOException {
        OrganisationFilter filter = query.filter();
        organisations.requireReader();
        export.write(format, filter, locale, () -> {
            organisations.logExport(extension(format), query.told());
            return startDownload(format, "actors", response);
        });
    }

    private void template(SheetFormat format, Locale locale, HttpServletResponse response) throws IOException {
        organisations.requireEditor();
        export.template(format, locale, () -> startDownload(format, "template", response));
    }

    private static OutputStream startDownload(SheetFormat format, String name, HttpServletResponse response)
            throws IOException {
        response.setContentType(format.mediaType());
        response.setHeader("Content-Disposition", "attachment; filename=\"" + name + "." + extension(format) + "\"");
        return response.getOutputStream();
    }

    private static String extension(SheetFormat format) {
        return format.name().toLowerCase(Locale.ROOT);
    }
}
