package org.hito.notification.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.nio.charset.StandardCharsets;
import org.hito.council.session.SessionAccess;
import org.hito.notification.SessionCalendar;
import org.hito.platform.Ids;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves a council meeting as an iCalendar file. */
@RestController
@ApiTag(ApiSubject.SESSIONS)
class SessionCalendarApi {

    private static final MediaType CALENDAR = new MediaType("text", "calendar", StandardCharsets.UTF_8);

    private final SessionAccess access;
    private final SessionCalendar calendar;

    SessionCalendarApi(SessionAccess access, SessionCalendar calendar) {
        this.access = access;
        this.calendar = calendar;
    }

    @GetMapping({"/api/sessions/{id}/calendar", "/sessions/{id}/calendar.ics"})
    @Operation(summary = "Download a session as an iCalendar file")
    @ApiResponse(
            responseCode = "200",
            description = "An iCalendar file",
            content = @Content(mediaType = "text/calendar"))
    ResponseEntity<byte[]> calendar(@PathVariable String id) {
        byte[] file = calendar.file(access.visible(Ids.of(id))).getBytes(StandardCharsets.UTF_8);
        return ResponseEntity.ok()
                .contentType(CALENDAR)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment()
                                .filename("sesion.ics")
                                .build()
                                .toString())
                .body(file);
    }
}
