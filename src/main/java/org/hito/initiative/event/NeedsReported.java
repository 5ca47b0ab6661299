package org.hito.initiative.event;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Published when a form that lists the needs of firms is submitted or corrected during an initiative's creation.
 * Listeners run in the same transaction.
 *
 * @param form the id of the form; its earlier needs are replaced
 */
public record NeedsReported(UUID initiative, String form, List<Need> needs) {

    public static final String COMMITMENTS_FORM = "record-commitments";
    public static final String BENEFICIARIES_FORM = "link-beneficiaries";

    /**
     * @param reportedBy the name of the firm, as typed
     * @param area the value of the form's area field, or null if the form has none
     */
    public record Need(
            String what, String reportedBy, @Nullable String area) {}
}
