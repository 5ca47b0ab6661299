package org.hito.results.design;

import org.hito.results.indicator.ResultLevel;
import org.jspecify.annotations.Nullable;

/** The form data of an evaluation design, with separate parts for the initiative and its cluster. */
record DesignEvaluationForm(
        String initiativeWhat,
        String initiativeCriteria,
        String initiativeBaseline,
        ResultLevel initiativeLevel,
        @Nullable String initiativeUnintended,
        String clusterWhat,
        String clusterCriteria,
        String clusterBaseline,
        ResultLevel clusterLevel,
        @Nullable String clusterUnintended) {

    EvaluationDesignPart initiative() {
        return new EvaluationDesignPart(
                initiativeWhat, initiativeCriteria, initiativeBaseline, initiativeLevel, initiativeUnintended);
    }

    EvaluationDesignPart cluster() {
        return new EvaluationDesignPart(clusterWhat, clusterCriteria, clusterBaseline, clusterLevel, clusterUnintended);
    }
}
