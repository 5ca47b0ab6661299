package org.hito.results.design;

import io.swagger.v3.oas.annotations.media.Schema;
import org.hito.results.indicator.ResultLevel;
import org.jspecify.annotations.Nullable;

/**
 * The part of an evaluation design for either the initiative or its cluster.
 *
 * @param what the subject of the evaluation
 * @param baseline what it is compared with
 * @param level the furthest level of results that is examined
 * @param unintended possible side effects that are examined too
 */
@Schema(name = "DesignedPart")
public record EvaluationDesignPart(
        String what,
        String criteria,
        String baseline,
        ResultLevel level,
        @Nullable String unintended) {}
