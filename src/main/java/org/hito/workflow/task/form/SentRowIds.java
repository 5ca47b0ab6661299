package org.hito.workflow.task.form;

import java.util.List;
import org.hito.form.FormSchema;
import org.hito.form.HtmlFormDecoder;
import org.hito.form.ListIds;
import org.hito.form.RowIds;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import tools.jackson.databind.node.ObjectNode;

/** The ids of the rows that the current request's page has sent. Answers pass through commands without them. */
final class SentRowIds {

    private SentRowIds() {}

    static ListIds of(FormSchema schema, ObjectNode initial) {
        if (schema.lists().isEmpty()
                || !(RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current)
                || current.getRequest().getParameterMap().keySet().stream()
                        .noneMatch(it -> it.startsWith(RowIds.PARAMETER))) {
            return ListIds.NONE;
        }
        MultiValueMap<String, String> params = new LinkedMultiValueMap<>();
        current.getRequest().getParameterMap().forEach((name, values) -> params.addAll(name, List.of(values)));
        return ListIds.of(HtmlFormDecoder.decodeWithRowIds(schema, params, initial));
    }
}
