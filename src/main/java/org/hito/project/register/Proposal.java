package org.hito.project.register;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The data from which a project is created. */
public record Proposal(
        UUID initiative,
        @Nullable UUID workingGroup,
        Idea idea,
        List<ExpectedResult> results,
        List<BudgetPart> parts,
        ProjectPath path) {

    public Proposal(
            UUID initiative,
            @Nullable UUID workingGroup,
            Idea idea,
            List<ExpectedResult> results,
            List<BudgetPart> parts) {
        this(initiative, workingGroup, idea, results, parts, ProjectPath.FULL);
    }
}
