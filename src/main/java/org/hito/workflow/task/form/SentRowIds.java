package org.hito.workflow.task.form;

import java.util.List;
import org.hito.form.FormSchema;
import org.hito.form.HtmlFormDecoder;
import org.hito.form.ListIds;
import org.hito.platform.web.RequestPaths;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import tools.jackson.databind.node.ObjectNode;

/** The ids of the rows that the current request's page has sent. Answers pass through commands without them. */
final class SentRowIds {

    private SentRowIds() {}

    /** The API sends none. */
    static ListIds of(FormSchema schema, ObjectNode initial) {
        if (schema.lists().isEmpty()
                || !RequestPaths.isPageRequest()
                || !(RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current)) {
            return ListIds.NONE;
        }
        MultiValueMap<String, String> params = new LinkedMultiValueMap<>();
        current.getRequest().getParameterMap().forEach((name, values) -> params.addAll(name, List.of(values)));
        return ListIds.of(HtmlFormDecoder.decodeWithRowIds(schema, params, initial));
    }
}
