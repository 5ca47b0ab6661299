package org.hito.council.overview.web;

import java.util.UUID;
import org.hito.council.advisory.web.OpinionViews;
import org.hito.council.body.Bodies;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.web.ConditionViews;
import org.hito.council.minutes.Recommendations;
import org.hito.council.round.RoundList;
import org.hito.council.round.web.RoundViews;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the votes, open conditions, opinions and recommendations of a body to its page. */
@Component
class BodyDecisionsSection {

    private static final int ROUNDS = 20;
    private static final int CONDITIONS = 10;
    private static final int OPINIONS = 12;
    private static final int RECOMMENDED_POINTS = 6;

    private final Bodies bodies;
    private final RoundList rounds;
    private final RoundViews roundViews;
    private final OpinionViews opinions;
    private final ConditionList conditions;
    private final ConditionViews conditionViews;
    private final Recommendations recommendations;

    BodyDecisionsSection(
            Bodies bodies,
            RoundList rounds,
            RoundViews roundViews,
            OpinionViews opinions,
            ConditionList conditions,
            ConditionViews conditionViews,
            Recommendations recommendations) {
        this.bodies = bodies;
        this.rounds = rounds;
        this.roundViews = roundViews;
        this.opinions = opinions;
        this.conditions = conditions;
        this.conditionViews = conditionViews;
        this.recommendations = recommendations;
    }

    void addTo(
            Model model,
            UUID body,
            @Nullable String after,
            @Nullable String opinionsAfter,
            @Nullable String recommendationsAfter) {
        model.addAttribute(
                "rounds",
                rounds.page(new RoundList.Filter(null, body, null), after, ROUNDS)
                        .with(roundViews::of));
        model.addAttribute(
                "conditions",
                conditionViews.of(conditions
                        .page(new ConditionList.Filter(null, body, true), null, CONDITIONS)
                        .items()));
        model.addAttribute("opinions", opinions.ofBody(body, opinionsAfter, OPINIONS));
        model.addAttribute(
                "recommended", recommendations.of(bodies.get(body), recommendationsAfter, RECOMMENDED_POINTS));
    }
}
