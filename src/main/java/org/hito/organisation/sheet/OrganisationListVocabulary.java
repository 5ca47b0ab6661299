package org.hito.organisation.sheet;

import java.util.List;
import java.util.Map;
import org.hito.organisation.register.ActorKind;
import org.hito.workflow.paste.ListVocabulary;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lets the lists of organisations in forms accept the headings of the organisation import. */
@Component
class OrganisationListVocabulary implements ListVocabulary {

    private static final String KIND = "kind";
    private static final String CHAIN_LINK = "chainLink";

    private final OrganisationSheetLabels labels;

    OrganisationListVocabulary(OrganisationSheetLabels labels) {
        this.labels = labels;
    }

    @Override
    public @Nullable String field(String heading, List<String> headings) {
        Column column = labels.columns().find(heading);
        if (column == null || column == Column.CHECK_DIGIT || labels.namesPerson(heading, headings)) {
            return null;
        }
        return column == Column.CHAIN_LINKS ? CHAIN_LINK : column.field();
    }

    @Override
    public Map<String, String> defaults() {
        return Map.of(KIND, ActorKind.FIRM.name());
    }
}
