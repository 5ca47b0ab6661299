package org.hito.results.design;

import java.time.Instant;
import java.util.UUID;
import org.hito.results.indicator.IndicatorSubject;

/**
 * One version of an initiative's evaluation design.
 *
 * @param version from 1; the highest is current
 * @param own the part for the initiative itself
 * @param person the author of this version
 */
public record EvaluationDesign(
        UUID initiative, int version, EvaluationDesignPart own, EvaluationDesignPart cluster, UUID person, Instant at) {

    public EvaluationDesignPart of(IndicatorSubject subject) {
        return subject == IndicatorSubject.INITIATIVE ? own : cluster;
    }
}
