package org.hito.creation.revision;

import java.util.List;
import java.util.stream.Collectors;
import org.hito.platform.problem.InvalidData;

/** Thrown if a revision is submitted with steps that are not valid (HTTP 422). */
class RevisionIncomplete extends InvalidData {

    RevisionIncomplete(List<DraftedStep> invalid) {
        super(
                invalid.stream().flatMap(it -> it.errors().stream()).toList(),
                "problem.revision.incomplete",
                invalid.stream().map(DraftedStep::title).collect(Collectors.joining(", ")));
    }
}
