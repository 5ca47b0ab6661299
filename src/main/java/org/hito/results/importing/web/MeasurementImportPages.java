package org.hito.results.importing.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.text.Verbatim;
import org.hito.results.importing.CheckedValue;
import org.hito.results.importing.MeasurementImporter;
import org.hito.results.importing.MeasurementPreview;
import org.hito.results.importing.MeasurementText;
import org.hito.results.importing.MeasurementTextImport;
import org.hito.results.importing.RecordMeasurementLines;
import org.hito.results.importing.RecordValidMeasurementLines;
import org.hito.results.importing.SheetValue;
import org.hito.results.indicator.Indicators;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadForm;
import org.hito.spreadsheet.upload.UploadStore;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The pages that upload, preview and confirm an import of measurements. */
@Controller
@RequestMapping("/initiatives/{id}/results/lines")
class MeasurementImportPages {
    /** A longer text is better corrected in the file, and might exceed the size limit of a form. */
    private static final int MAX_EDITABLE = 2_000;

    private final MeasurementImporter importer;
    private final UploadForm form;
    private final UploadStore uploads;
    private final Imports imports;
    private final Indicators indicators;
    private final TeamAccess team;
    private final InitiativeFrames frames;
    private final MessageSource messages;
    private final Commands commands;

    MeasurementImportPages(
            MeasurementImporter importer,
            UploadForm form,
            UploadStore uploads,
            Imports imports,
            Indicators indicators,
            TeamAccess team,
            InitiativeFrames frames,
            MessageSource messages,
            Commands commands) {
        this.importer = importer;
        this.form = form;
        this.uploads = uploads;
        this.imports = imports;
        this.indicators = indicators;
        this.team = team;
        this.frames = frames;
        this.messages = messages;
        this.commands = commands;
    }

    /** @param digest of the values that the user saw */
    record Confirmation(@Nullable String upload, @Nullable String digest) {}

    @GetMapping
    @TodayOnly
    String show(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String upload,
            Locale locale,
            Model model) {
        UUID initiative = Ids.ofInitiative(id);
        if (upload == null) {
            return uploadPage(initiative, "", model);
        }
        UUID uploadId = uploadId(upload);
        MeasurementPreview preview = importer.open(initiative, uploadId);
        if (!preview.mapping().settled()) {
            return "redirect:" + Upload.columnsPath(uploadId);
        }
        String text = text(preview);
        List<CheckedValue> ready = preview.ready();
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("upload", uploadId);
        model.addAttribute("digest", digest(preview, text));
        model.addAttribute("text", preview.values().size() <= MAX_EDITABLE ? text : null);
        model.addAttribute("ready", ready.size());
        model.addAttribute("rows", PreviewRow.sample(ready, locale));
        model.addAttribute("replacing", PreviewRow.replacing(ready, locale));
        model.addAttribute("problems", preview.problems(messages, locale));
        MappingSummary summary = MappingSummary.of(preview.mapping());
        model.addAttribute("summary", summary);
        model.addAttribute(
                "warnings",
                Stream.concat(preview.remarks().stream(), summary.remarks().stream())
                        .map(it -> it.in(messages))
                        .toList());
        return "results/preview";
    }

    @PostMapping("/file")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/initiatives/{id}/measurements/file")
    String upload(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable List<MultipartFile> file,
            HttpServletResponse response,
            Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return form.submit(
                importer,
                initiative,
                () -> UploadedFile.of(file),
                model,
                response,
                () -> uploadPage(initiative, "", model));
    }

    @PostMapping("/look")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/initiatives/{id}/measurements/preview")
    String paste(
            @PathVariable String id,
            @RequestParam(defaultValue = "") @Verbatim String text,
            HttpServletResponse response,
            Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return form.submit(
                importer,
                initiative,
                () -> List.of(UploadedFile.pasted(text)),
                model,
                response,
                () -> uploadPage(initiative, text, model));
    }

    @PostMapping
    String recordAll(@PathVariable String id, @ModelAttribute Confirmation sent, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return confirm(
                initiative,
                sent,
                flash,
                (target, text) -> commands.run(
                                RecordMeasurementLines.class,
                                target,
                                new RecordMeasurementLines.RecordLinesRequest(text, null))
                        .recorded());
    }

    @PostMapping("/right")
    String recordValid(@PathVariable String id, @ModelAttribute Confirmation sent, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return confirm(
                initiative,
                sent,
                flash,
                (target, text) -> commands.run(
                                RecordValidMeasurementLines.class,
                                target,
                                new RecordValidMeasurementLines.RecordValidLinesRequest(text, null))
                        .recorded());
    }

    /** Invalid values become a new upload, so that the user can go on to correct them. */
    private String confirm(
            UUID initiative, Confirmation sent, RedirectAttributes flash, ToIntBiFunction<Target, String> command) {
        team.requireRecorder(initiative);
        UUID upload = uploadId(sent.upload());
        MeasurementPreview preview = importer.open(initiative, upload);
        String text = text(preview);
        if (!digest(preview, text).equals(sent.digest())) {
            flash.addFlashAttribute("notice", "measurement.import.changed");
            flash.addFlashAttribute("noticeTone", "warm");
            return "redirect:" + importer.previewPath(initiative, upload);
        }
        Target target = Target.of(initiative)
                .with(MeasurementTextImport.FILE_NAME, uploads.fileName(upload))
                .with(MeasurementTextImport.SHA256, uploads.sha256(upload));
        Object[] count = {command.applyAsInt(target, text)};
        uploads.delete(upload);
        flash.addFlashAttribute(
                "notice", messages.getMessage("measurement.import.recorded", count, LocaleContextHolder.getLocale()));
        List<SheetValue> invalid = preview.invalid();
        if (invalid.isEmpty()) {
            return "redirect:/initiatives/" + initiative + "/results";
        }
        String rest = new MeasurementText(preview.mapping(), messages).of(invalid);
        return "redirect:" + imports.start(importer, initiative, List.of(UploadedFile.pasted(rest)));
    }

    private String text(MeasurementPreview preview) {
        return new MeasurementText(preview.mapping(), messages).of(preview.notSuperseded());
    }

    /** Changes if the answers are changed in another window, or if stored data give a value another outcome. */
    private static String digest(MeasurementPreview preview, String text) {
        return DigestUtils.sha256Hex(text
                + preview.values().stream()
                        .map(it -> it.outcome() + " " + it.replaced())
                        .toList());
    }

    private static UUID uploadId(@Nullable String upload) {
        return Ids.of(Objects.requireNonNullElse(upload, ""), "problem.import-not-found");
    }

    private String uploadPage(UUID initiative, String text, Model model) {
        team.requireRecorder(initiative);
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("known", indicators.of(initiative));
        model.addAttribute("text", text);
        return "results/lines";
    }
}
