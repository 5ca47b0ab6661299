package org.hito.form;

import java.util.Optional;

/** Looks up the documents that file fields refer to. */
@FunctionalInterface
public interface FormDocuments {
    /** For forms without a document store. Only the ids are shown. */
    FormDocuments NONE = id -> Optional.empty();

    Optional<FormDocument> find(String id);

    default FormDocument get(String id) {
        return find(id).orElseGet(() -> new FormDocument(id, id, "", ""));
    }
}
