package org.hito.workflow.task;

import java.util.Optional;

/** Implemented by a module in which the answers of a completed task can be corrected. */
public interface TaskCorrections {

    /** The path of the page on which the current user may correct this task now. It uses {@link CommandFormPage}. */
    Optional<String> page(TaskFacts task);
}
