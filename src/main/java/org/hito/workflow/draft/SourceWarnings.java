package org.hito.workflow.draft;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.RowIds;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.workflow.draft.SourceChange.Kind;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Asks for a confirmation before answers are submitted with a row or value that their source no longer has. */
@Component
public class SourceWarnings {

    private final PlausibilityWarnings warnings;

    SourceWarnings(PlausibilityWarnings warnings) {
        this.warnings = warnings;
    }

    /** @param answers with the ids of their rows */
    public void raise(FormSchema schema, ObjectNode answers, FormSources sources) {
        if (sources.isEmpty()) {
            return;
        }
        Set<String> rows =
                answers.findParents(RowIds.KEY).stream().map(RowIds::of).collect(Collectors.toSet());
        List<SourceChange> changes = SourceMerge.of(schema, answers, sources, it -> SourceMerge.Decision.OPEN)
                .changes();
        for (SourceChange change : changes) {
            String source = sources.title().apply(change.source());
            if (change.kind() == Kind.ORPHANED || (change.kind() == Kind.LEFT && rows.contains(change.row()))) {
                warnings.raise("SOURCE_ROW_REMOVED", change.name(), source);
            } else if (change.kind() == Kind.CONTESTED || change.kind() == Kind.FOLLOWED) {
                warnings.raise("SOURCE_VALUE_CHANGED", change.label(), source, change.theirText());
            }
        }
    }
}
