package org.hito.workflow.task.page;

import java.util.Optional;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.command.CommandFormPage;

/** Implemented by a module in which the answers of a completed task can be corrected. */
public interface TaskCorrections {

    /** The path of the page on which the current user may correct this task now. It uses {@link CommandFormPage}. */
    Optional<String> page(TaskFacts task);
}
