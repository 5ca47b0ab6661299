package org.hito.briefing.pack.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.hito.briefing.brief.BriefTexts;
import org.hito.briefing.pack.MeetingPack;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.platform.Ids;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.past.TodayOnly;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Downloads the meeting pack (one PDF with a session's agenda, briefs and documents), for all users who can see the session. */
@RestController
@TodayOnly
class PackDownload {

    private final SessionAccess access;
    private final MeetingPack pack;
    private final DateFormatter dateFormatter;
    private final BriefTexts texts;

    PackDownload(SessionAccess access, MeetingPack pack, DateFormatter dateFormatter, BriefTexts texts) {
        this.access = access;
        this.pack = pack;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
    }

    @GetMapping("/api/sessions/{id}/pack.pdf")
    @ExpensiveExport
    @Operation(summary = "Download the meeting pack of a session")
    void meetingPack(@PathVariable String id, HttpServletResponse response) throws IOException {
        send(access.visible(Ids.of(id)), response);
    }

    /** A browser that opens a large pack goes to the progress page, which comes back with {@code direct}. */
    @GetMapping("/sessions/{id}/pack.pdf")
    @ExpensiveExport
    void open(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean direct,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        Session session = access.visible(Ids.of(id));
        boolean navigates =
                String.valueOf(request.getHeader(HttpHeaders.ACCEPT)).contains(MediaType.TEXT_HTML_VALUE);
        if (navigates && !direct && pack.isLarge(session)) {
            response.setHeader(
                    HttpHeaders.LOCATION,
                    request.getContextPath() + "/sessions/" + session.id() + "/pack?download=true");
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
        } else {
            send(session, response);
        }
    }

    private void send(Session session, HttpServletResponse response) throws IOException {
        String name = texts.get("pack.title") + " " + dateFormatter.date(session.planned()) + ".pdf";
        pack.write(session, pdf -> {
            response.setContentType(MediaType.APPLICATION_PDF_VALUE);
            response.setContentLengthLong(Files.size(pdf));
            response.setHeader(
                    HttpHeaders.CONTENT_DISPOSITION,
                    ContentDisposition.attachment()
                            .filename(name, StandardCharsets.UTF_8)
                            .build()
                            .toString());
            Files.copy(pdf, response.getOutputStream());
        });
    }
}
