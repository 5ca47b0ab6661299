package org.hito.workflow.task.command;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import org.hito.form.HtmlFormDecoder;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.form.TypedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.multipart.MultipartRequest;

/**
 * One submission of a command's form.
 *
 * @param typed the raw input. Uploads and merged drafts are added to it while the request is processed
 */
record CommandFormRequest(
        CommandFormLayout layout, PreparedForm form, MultiValueMap<String, String> typed, NativeWebRequest request) {

    private static final String TOPIC = "_topic";

    static CommandFormRequest of(CommandFormLayout layout, PreparedForm form, NativeWebRequest request) {
        MultiValueMap<String, String> parameters = new LinkedMultiValueMap<>();
        request.getParameterMap().forEach((name, values) -> parameters.addAll(name, List.of(values)));
        MultiValueMap<String, String> typed = TypedForm.plain(parameters);
        // A parameter of the page's own path identifies the subject, and is no answer.
        typed.keySet()
                .removeIf(it -> layout.path().contains("?" + it + "=")
                        && form.schema().field(it).isEmpty());
        return new CommandFormRequest(layout, form.on(form.topic().on(request.getParameter(TOPIC))), typed, request);
    }

    /** The value of the button that the user pressed, if it has one. */
    @Nullable
    String action() {
        return typed.getFirst(HtmlFormDecoder.ACTION);
    }

    DraftInput draftInput() {
        return TypedForm.of(form, typed).draftInput();
    }

    MultiValueMap<String, MultipartFile> files() {
        MultipartRequest multipart = request.getNativeRequest(MultipartRequest.class);
        return multipart == null ? new LinkedMultiValueMap<>() : multipart.getMultiFileMap();
    }

    void setResponseStatus(HttpStatus status) {
        Objects.requireNonNull(request.getNativeResponse(HttpServletResponse.class))
                .setStatus(status.value());
    }
}
