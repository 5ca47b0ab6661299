package org.hito.council.session.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.hito.command.NotACommand;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.agenda.AgendaAttachments;
import org.hito.council.session.agenda.AgendaDocumentTable;
import org.hito.document.FileCheck;
import org.hito.document.ReturnsUploadedFile;
import org.hito.platform.Ids;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** Uploads and downloads the files of agenda points. */
@RestController
class AgendaApi {

    private final SessionAccess access;
    private final SessionViews views;
    private final AgendaAttachments attachments;
    private final AgendaDocumentTable documentTable;

    AgendaApi(
            SessionAccess access,
            SessionViews views,
            AgendaAttachments attachments,
            AgendaDocumentTable documentTable) {
        this.access = access;
        this.views = views;
        this.attachments = attachments;
        this.documentTable = documentTable;
    }

    @NotACommand(NotACommand.Reason.UPLOAD)
    @PostMapping(path = "/api/sessions/{id}/items/{number}/papers", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @Operation(summary = "Attach a file to an agenda point", description = FileCheck.API_DESCRIPTION)
    SessionView add(@PathVariable String id, @PathVariable int number, @RequestParam MultipartFile file) {
        attachments.add(seen(id).id(), number, name(file), file);
        return views.of(seen(id));
    }

    @GetMapping({"/api/sessions/{id}/papers/{paper}", "/sessions/{id}/papers/{paper}"})
    @ReturnsUploadedFile
    @Operation(summary = "Download a file of an agenda point")
    void paper(@PathVariable String id, @PathVariable String paper, HttpServletResponse response) throws IOException {
        documentTable.download(attachments.readable(seen(id), Ids.of(paper))).send(response);
    }

    static String name(MultipartFile file) {
        return Optional.ofNullable(file.getOriginalFilename()).orElse("");
    }

    private Session seen(String id) {
        return access.visible(Ids.of(id));
    }
}
