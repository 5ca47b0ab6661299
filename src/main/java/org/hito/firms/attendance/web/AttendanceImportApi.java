package org.hito.firms.attendance.web;

import io.swagger.v3.oas.annotations.Operation;
import java.net.URI;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.firms.attendance.AttendanceImporter;
import org.hito.firms.attendance.AttendanceList;
import org.hito.firms.attendance.AttendanceMatcher;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.spreadsheet.upload.ImportOptions;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** Uploads attendance lists through the API. */
@RestController
class AttendanceImportApi {

    private final AttendanceImporter importer;
    private final AttendanceMatcher matcher;

    AttendanceImportApi(AttendanceImporter importer, AttendanceMatcher matcher) {
        this.importer = importer;
        this.matcher = matcher;
    }

    @NotACommand(NotACommand.Reason.UPLOAD)
    @PostMapping(path = "/api/encounters/{id}/attendance-imports", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @Operation(
            summary = "Upload a list of the firms that attended an event",
            description = "Nothing is recorded yet. The upload replaces your previous one for this event.")
    ResponseEntity<AttendanceList> upload(
            @PathVariable String id, @RequestParam MultipartFile file, @ParameterObject ImportOptions options) {
        Upload upload =
                importer.read(Ids.of(id, "problem.encounter-not-found"), UploadedFile.of(file), options.toAnswers());
        return ResponseEntity.created(URI.create("/api/attendance-imports/" + upload.id()))
                .body(matcher.preview(upload, importer.event(upload)));
    }

    @TodayOnly
    @GetMapping("/api/attendance-imports/{id}")
    @Operation(summary = "Read what your uploaded attendance list would record")
    AttendanceList preview(@PathVariable String id) {
        Upload upload = importer.find(Target.NONE.with("id", id));
        return matcher.preview(upload, importer.event(upload));
    }
}
