package org.hito.project.work.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form data of a project screening: mandatory criteria, weighted ratings and scope questions. */
record ScreenProjectForm(
        boolean answersBottleneck,
        boolean severalFirms,
        boolean eligibleFirms,
        String marketPotential,
        String firmsCommitment,
        String feasibility,
        String reach,
        String institutionalGap,
        String otherAgenda,
        String purpose,
        String operativeTasks,
        String problem,
        String horizon,
        String decisions,
        String findings,
        @Nullable List<String> evidence) {}
