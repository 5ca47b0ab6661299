package org.hito.modelling.web;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.hito.command.NotACommand;
import org.hito.command.Redirect;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseUploads;
import org.hito.platform.AfterRequest;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.problem.TooLarge;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Handles the forms that upload process models and forms into a draft model release. A rejected upload returns to its
 * page with the reason.
 */
@Controller
@NotACommand(NotACommand.Reason.UPLOAD)
class ReleaseUploadPages {

    private final ModelReleases releases;
    private final ReleaseUploads uploads;
    private final MessageSource messages;

    ReleaseUploadPages(ModelReleases releases, ReleaseUploads uploads, MessageSource messages) {
        this.releases = releases;
        this.uploads = uploads;
        this.messages = messages;
    }

    @PostMapping(path = "/model-releases", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    String upload(
            @RequestParam List<MultipartFile> file,
            @RequestParam(defaultValue = "") String description,
            @RequestParam(defaultValue = ReleaseUploads.DEFAULT_MODULE) String module,
            RedirectAttributes flash)
            throws IOException {
        try {
            ModelRelease draft = uploads.createDraft(description, file, module);
            return new Redirect(draft.path(), Map.of())
                    .notice("model-release.drafted")
                    .send(flash);
        } catch (BadInput | TooLarge rejected) {
            return back("/model-releases", rejected, module)
                    .with("typedDescription", description)
                    .send(flash);
        }
    }

    @PostMapping(path = "/model-releases/{id}/files", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    String addFiles(
            @PathVariable String id,
            @RequestParam List<MultipartFile> file,
            @RequestParam int revision,
            @RequestParam(defaultValue = ReleaseUploads.DEFAULT_MODULE) String module,
            RedirectAttributes flash)
            throws IOException {
        ModelRelease draft = releases.visible(id);
        try {
            uploads.addTo(draft, revision, file, module);
            return new Redirect(draft.path(), Map.of())
                    .notice("model-release.uploaded")
                    .send(flash);
        } catch (BadInput | TooLarge | StateConflict rejected) {
            return back(draft.path(), rejected, module).send(flash);
        }
    }

    private Redirect back(String path, ProblemException rejected, String module) {
        AfterRequest.rememberRejection(rejected);
        return new Redirect(path, Map.of("chosenModule", module))
                .notice(
                        messages.getMessage(rejected.messageKey(), rejected.args(), LocaleContextHolder.getLocale()),
                        "bad");
    }
}
