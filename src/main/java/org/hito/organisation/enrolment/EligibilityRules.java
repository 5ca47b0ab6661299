package org.hito.organisation.enrolment;

import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.workflow.engine.Decisions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Loads the current rules for whether a firm may join an initiative: the DMN table and the region's municipalities. */
@Component
class EligibilityRules {

    /** The rules at one moment, for evaluating several firms. */
    record Current(Decisions.Table table, Region region) {

        Decisions.Evaluation evaluate(
                Organisation firm,
                @Nullable ChainLink link,
                AdmissionTable.@Nullable OtherInitiatives otherInitiatives) {
            return Eligibility.evaluate(
                    table::evaluate, firm, link, otherInitiatives == null ? 0 : otherInitiatives.initiatives(), region);
        }
    }

    private final Decisions decisions;
    private final RegionSetting region;

    EligibilityRules(Decisions decisions, RegionSetting region) {
        this.decisions = decisions;
        this.region = region;
    }

    Current current() {
        return new Current(decisions.latest(Eligibility.DECISION), region.current());
    }
}
