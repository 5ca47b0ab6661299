package org.hito.workflow.list;

import java.util.List;
import java.util.Map;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.form.RowReferences;
import org.hito.platform.PlausibilityWarnings;
import org.hito.platform.web.RequestPaths;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Checks the names of rows that other fields refer to. The API has always accepted any names, so it only warns. */
@Component
public class RowNameChecks {

    private final PlausibilityWarnings warnings;

    RowNameChecks(PlausibilityWarnings warnings) {
        this.warnings = warnings;
    }

    /** A page refuses a name that an earlier row has. */
    public List<FieldError> errors(FormSchema schema, ObjectNode answers) {
        return RowReferences.repeatedNames(schema, answers).stream()
                .filter(it -> RequestPaths.isPageRequest())
                .map(it -> new FieldError(it.name(), "option", Map.of("kind", "same-name")))
                .toList();
    }

    public void question(FormSchema schema, ObjectNode answers) {
        RowReferences.repeatedNames(schema, answers).forEach(it -> warnings.raise("REPEATED_NAME", it.text()));
        RowReferences.unknown(schema, answers).forEach(it -> warnings.raise("UNKNOWN_REFERENCE", it.text()));
    }
}
