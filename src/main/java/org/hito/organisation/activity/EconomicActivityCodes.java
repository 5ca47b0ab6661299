package org.hito.organisation.activity;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.activity.OrganisationActivity.CiiuRevision;
import org.hito.platform.colombia.ActivityCodes;

/**
 * The economic activity codes (CIIU, Colombia's ISIC) of an organisation, as stored or as read from a file. Unknown codes
 * are empty.
 *
 * @param others separated by commas
 */
@Schema(name = "Codes")
public record EconomicActivityCodes(CiiuRevision revision, String main, String others) {

    static EconomicActivityCodes of(OrganisationActivity activity) {
        return new EconomicActivityCodes(activity.revision(), activity.mainCode(), activity.otherCodes());
    }

    /** The main code first. */
    public List<String> all() {
        return ActivityCodes.split(main + "," + others);
    }

    /** These codes in place of the stored ones. An empty cell changes nothing, unless the revision differs. */
    EconomicActivityCodes over(EconomicActivityCodes stored) {
        if (revision != stored.revision) {
            return this;
        }
        String first = main.isEmpty() ? stored.main : main;
        List<String> rest = ActivityCodes.split(others.isEmpty() ? stored.others : others).stream()
                .filter(it -> !it.equals(first))
                .toList();
        return new EconomicActivityCodes(revision, first, String.join(", ", rest));
    }

    OrganisationActivity of(UUID organisation, String name) {
        return new OrganisationActivity(organisation, name, revision, main, others);
    }
}
