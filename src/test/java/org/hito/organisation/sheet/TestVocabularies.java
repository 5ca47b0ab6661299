package org.hito.organisation.sheet;

import org.hito.workflow.paste.ListVocabulary;
import org.springframework.context.MessageSource;

/** Builds the vocabulary of organisations for tests without Spring. */
public final class TestVocabularies {

    private TestVocabularies() {}

    public static ListVocabulary organisations(MessageSource texts) {
        return new OrganisationListVocabulary(new OrganisationSheetLabels(texts));
    }
}
