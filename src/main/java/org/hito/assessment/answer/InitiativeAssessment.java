package org.hito.assessment.answer;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The answers of an initiative to a questionnaire. There is no score and no overall result. */
public record InitiativeAssessment(
        String scheme,
        String title,
        String description,
        String disclaimer,
        LocalDate asOf,
        List<AssessmentItem> items) {

    /** The items by section, in the order of the file. */
    public Map<String, List<AssessmentItem>> sections() {
        return items.stream()
                .collect(Collectors.groupingBy(AssessmentItem::section, LinkedHashMap::new, Collectors.toList()));
    }
}
