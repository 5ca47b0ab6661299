package org.hito.workflow.list;

import java.util.Map;
import java.util.UUID;
import org.hito.form.FormField;
import org.hito.form.FormListView;
import tools.jackson.databind.JsonNode;

/** Says for each row in a list of organisations whether it would become a participant. */
public interface ParticipantVerdicts {

    /** The verdicts by row index. The rows are not validated yet, and nothing is stored. */
    Map<Integer, FormListView.Verdict> of(UUID initiative, FormField list, JsonNode rows);

    /** Whether the current user may import participants from a file, which takes more of them than a list. */
    boolean mayImport(UUID initiative);
}
