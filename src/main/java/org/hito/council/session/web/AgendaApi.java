package org.hito.council.session.web;

import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.hito.council.session.AgendaPapers;
import org.hito.council.session.KeepPapers;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** The order of an agenda and the files of its points. */
@RestController
class AgendaApi {

    private final SessionAccess access;
    private final SessionViews views;
    private final AgendaActs acts;
    private final KeepPapers keep;
    private final AgendaPapers papers;

    AgendaApi(SessionAccess access, SessionViews views, AgendaActs acts, KeepPapers keep, AgendaPapers papers) {
        this.access = access;
        this.views = views;
        this.acts = acts;
        this.keep = keep;
        this.papers = papers;
    }

    /** Each point once, in the order in which it is wanted, with who presents it and for how long. Numbers stay. */
    @PostMapping("/api/sessions/{id}/agenda")
    SessionView arrange(@PathVariable String id, @RequestBody(required = false) @Nullable SentAgenda sent) {
        acts.arrange(seen(id).id(), sent == null ? SentAgenda.NONE : sent);
        return views.of(seen(id));
    }

    /** A file that members read before the point. */
    @PostMapping(path = "/api/sessions/{id}/items/{number}/papers", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    SessionView add(@PathVariable String id, @PathVariable int number, @RequestParam MultipartFile file) {
        keep.add(seen(id).id(), number, name(file), file);
        return views.of(seen(id));
    }

    @DeleteMapping("/api/sessions/{id}/papers/{paper}")
    SessionView remove(@PathVariable String id, @PathVariable String paper) {
        keep.remove(seen(id).id(), Ids.of(paper));
        return views.of(seen(id));
    }

    @GetMapping({"/api/sessions/{id}/papers/{paper}", "/sessions/{id}/papers/{paper}"})
    @ApiResponse(
            responseCode = "200",
            description = "OK",
            content = @Content(mediaType = "*/*", schema = @Schema(type = "string", format = "byte")))
    void paper(@PathVariable String id, @PathVariable String paper, HttpServletResponse response) throws IOException {
        papers.download(keep.readable(seen(id), Ids.of(paper))).send(response);
    }

    static String name(MultipartFile file) {
        return Optional.ofNullable(file.getOriginalFilename()).orElse("");
    }

    private Session seen(String id) {
        return access.visible(Ids.of(id));
    }
}
