package org.hito.publication.version.process;

import org.jspecify.annotations.Nullable;

/** The form data of the decision to publish or return a public page. */
record ApprovePublicationForm(Decision decision, @Nullable String grounds) {

    enum Decision {
        PUBLISH,
        RETURN
    }
}
