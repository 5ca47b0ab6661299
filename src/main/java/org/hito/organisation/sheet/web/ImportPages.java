package org.hito.organisation.sheet.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.organisation.contact.ConsentWay;
import org.hito.organisation.contact.ContactPurpose;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.sheet.ImportDetails;
import org.hito.organisation.sheet.ImportEnrolment;
import org.hito.organisation.sheet.OrganisationImport;
import org.hito.organisation.sheet.OrganisationImportCorrections;
import org.hito.organisation.sheet.OrganisationImportLoader;
import org.hito.organisation.sheet.OrganisationImporter;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.sql.PageLimit;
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

/** The pages for uploading a spreadsheet of organisations and previewing its import. */
@Controller
@RequestMapping("/actors/imports")
class ImportPages {

    private static final int SAMPLE = 5;
    private static final int SIMILAR = 50;

    private final OrganisationImportLoader imports;
    private final OrganisationImportCorrections corrections;
    private final Organisations organisations;
    private final ImportJson json;
    private final OrganisationImporter importer;
    private final UploadForm form;
    private final ImportEnrolment enrolment;
    private final ImportDetails details;

    ImportPages(
            OrganisationImportLoader imports,
            OrganisationImportCorrections corrections,
            Organisations organisations,
            ImportJson json,
            OrganisationImporter importer,
            UploadForm form,
            ImportEnrolment enrolment,
            ImportDetails details) {
        this.imports = imports;
        this.corrections = corrections;
        this.organisations = organisations;
        this.json = json;
        this.importer = importer;
        this.form = form;
        this.enrolment = enrolment;
        this.details = details;
    }

    @TodayOnly
    @GetMapping
    String bring(@RequestParam(required = false) @Nullable String initiative, Model model) {
        organisations.requireEditor();
        UUID scope = scope(initiative);
        model.addAttribute("joined", scope == null ? null : enrolment.authorised(scope));
        model.addAttribute("uploadPath", importer.uploadPath(scope));
        model.addAttribute("last", imports.last().orElse(null));
        return "organisation/import-new";
    }

    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/actor-imports")
    @PostMapping
    String read(
            @RequestParam(required = false) @Nullable List<MultipartFile> file,
            @RequestParam(required = false) @Nullable String initiative,
            Model model,
            HttpServletResponse response) {
        return form.submit(
                importer,
                scope(initiative),
                () -> UploadedFile.of(file),
                model,
                response,
                () -> bring(initiative, model));
    }

    @TodayOnly
    @GetMapping("/{id}")
    String preview(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String correctionsAfter,
            @RequestParam(required = false) @Nullable String codesAfter,
            Model model) {
        OrganisationImport read = imports.get(of(id));
        model.addAttribute("read", read);
        model.addAttribute("problems", json.problemGroups(read));
        model.addAttribute("differences", corrections.of(read, correctionsAfter, PageLimit.DEFAULT));
        List<ImportEnrolment.Candidate> candidates = enrolment.candidates(read);
        model.addAttribute("initiatives", enrolment.initiatives());
        model.addAttribute("chainLinks", ChainLink.values());
        model.addAttribute("verdicts", json.verdicts(candidates));
        model.addAttribute(
                "joining",
                candidates.stream().filter(ImportEnrolment.Candidate::joins).count());
        model.addAttribute("details", details.summary(read, candidates));
        model.addAttribute("replacedCodes", details.replacedCodes(read, codesAfter, PageLimit.MAX));
        model.addAttribute("consentText", details.consentText());
        model.addAttribute("purposes", ContactPurpose.values());
        model.addAttribute("consentWays", ConsentWay.values());
        model.addAttribute("sample", imports.sample(read, SAMPLE));
        model.addAttribute("similar", imports.similar(read, null, SIMILAR).items());
        return "organisation/import";
    }

    private static @Nullable UUID scope(@Nullable String initiative) {
        return initiative == null ? null : Ids.ofInitiative(initiative);
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.actor-import-not-found");
    }
}
