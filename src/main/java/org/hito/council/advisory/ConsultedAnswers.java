package org.hito.council.advisory;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.workflow.task.answer.FormEntry;

/** Says which submitted forms the advisers had before them. Implemented by each module that consults them. */
public interface ConsultedAnswers {

    /** By the id of each of these consultations that the module has started. */
    Map<UUID, Predicate<FormEntry>> of(List<OpinionRequest> requests);
}
