package org.hito.assessment.questionnaire;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.util.List;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;

/** A validated questionnaire file. The format is described in {@code src/docs/using/reports.md}. */
public record Questionnaire(String id, Text title, Text description, List<Item> items) {

    /** Empty if the file omits it. */
    public record Text(String spanish, String english) {

        public String translated() {
            return LocaleContextHolder.getLocale().getLanguage().equals("en") ? english : spanish;
        }
    }

    /** @param query null if the item reads no records */
    public record Item(
            String id,
            Text section,
            Text title,
            Text description,
            @Nullable RowQuery query,
            @Nullable Threshold threshold,
            List<LinkedPage> links) {}

    /** Both bounds are inclusive, and at least one is set. */
    @Schema(name = "AssessmentThreshold")
    public record Threshold(
            @Nullable BigDecimal min, @Nullable BigDecimal max) {

        public boolean isMetBy(BigDecimal value) {
            return (min == null || value.compareTo(min) >= 0) && (max == null || value.compareTo(max) <= 0);
        }
    }

    public Item item(String itemId) {
        return items.stream()
                .filter(it -> it.id().equals(itemId))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.questionnaire-item-not-found"));
    }
}
