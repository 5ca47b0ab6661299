package org.hito.form;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of validating submitted form data.
 *
 * @param data the typed answers, with read-only values from the initial data and without hidden fields
 * @param errors all validation errors
 * @param documents every document that the data refer to
 */
public record FormValidationResult(ObjectNode data, List<FieldError> errors, List<NamedDocument> documents) {
    /** A document in a file field: the field's path with row numbers, its {@code accept} list, the document's id. */
    public record NamedDocument(String field, String accept, String id) {}

    public FormValidationResult {
        errors = List.copyOf(errors);
        documents = List.copyOf(documents);
    }

    public boolean ok() {
        return errors.isEmpty();
    }
}
