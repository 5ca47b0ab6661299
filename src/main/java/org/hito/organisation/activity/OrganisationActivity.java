package org.hito.organisation.activity;

import java.util.List;
import java.util.UUID;
import org.hito.platform.colombia.ActivityClass;
import org.hito.platform.colombia.ActivityClasses;
import org.hito.platform.colombia.ActivityCodes;

/**
 * An organisation's economic activity codes (CIIU, Colombia's ISIC). Unknown codes are empty.
 *
 * @param otherCodes separated by commas
 */
public record OrganisationActivity(
        UUID organisation, String name, CiiuRevision revision, String mainCode, String otherCodes) {

    /** Colombian adaptations of the classification. A code can mean another activity in each. */
    public enum CiiuRevision {
        FOURTH,
        THIRD
    }

    /** The codes, the main one first. Hito has class names for the fourth revision only. */
    public List<String> labels() {
        return ActivityCodes.split(mainCode + "," + otherCodes).stream()
                .map(code -> ActivityClasses.of(code)
                        .filter(it -> revision == CiiuRevision.FOURTH)
                        .map(ActivityClass::toString)
                        .orElse(code))
                .toList();
    }
}
