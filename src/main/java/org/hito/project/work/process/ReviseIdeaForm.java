package org.hito.project.work.process;

import java.math.BigDecimal;
import java.util.List;
import org.hito.project.proposal.ProposeProjectForm;
import org.hito.project.register.Intervention;
import org.jspecify.annotations.Nullable;

/** The form data for revising a project idea that a gate sent back. */
record ReviseIdeaForm(
        String changes,
        String summary,
        String targetPublic,
        Intervention intervention,
        String bottleneck,
        List<ProposeProjectForm.Row> results,
        @Nullable BigDecimal screeningCost,
        @Nullable BigDecimal formulationCost,
        BigDecimal executionEstimate,
        BigDecimal closingEstimate,
        String strategicFit,
        String firmsInterest) {}
