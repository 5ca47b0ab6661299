package org.hito.firms.attendance.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.firms.attendance.AttendanceImporter;
import org.hito.firms.attendance.AttendanceMatcher;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.spreadsheet.mapping.MappingSummary;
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

/** Uploads and previews attendance lists. */
@Controller
class AttendanceImportPages {

    private final AttendanceImporter importer;
    private final AttendanceMatcher matcher;
    private final FirmEvents firmEvents;
    private final UploadForm form;

    AttendanceImportPages(
            AttendanceImporter importer, AttendanceMatcher matcher, FirmEvents firmEvents, UploadForm form) {
        this.importer = importer;
        this.matcher = matcher;
        this.firmEvents = firmEvents;
        this.form = form;
    }

    @TodayOnly
    @GetMapping("/encounters/{id}/attendance-imports")
    String choose(@PathVariable String id, Model model) {
        FirmEvent event = firmEvents.get(of(id));
        importer.permission(event).require();
        model.addAttribute("event", event);
        model.addAttribute("uploadPath", importer.uploadPath(event.id()));
        return "firms/attendance-upload";
    }

    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/encounters/{id}/attendance-imports")
    @PostMapping("/encounters/{id}/attendance-imports")
    String upload(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable List<MultipartFile> file,
            Model model,
            HttpServletResponse response) {
        return form.submit(importer, of(id), () -> UploadedFile.of(file), model, response, () -> choose(id, model));
    }

    @TodayOnly
    @GetMapping("/attendance-imports/{id}")
    String preview(@PathVariable String id, Model model) {
        Upload upload = importer.find(Target.NONE.with("id", id));
        FirmEvent event = importer.event(upload);
        model.addAttribute("event", event);
        model.addAttribute("fileName", upload.fileName());
        model.addAttribute("summary", MappingSummary.of(upload.mapping()));
        model.addAttribute("attendance", matcher.preview(upload, event));
        return "firms/attendance";
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.encounter-not-found");
    }
}
