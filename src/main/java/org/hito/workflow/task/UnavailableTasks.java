package org.hito.workflow.task;

import java.util.List;
import java.util.function.Supplier;
import org.hito.platform.AfterRequest;
import org.hito.platform.AsOfTime;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.platform.scheduling.OnTheHour;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.ModelFailure;
import org.hito.workflow.engine.ModelIncidents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;

/** Reports an incident for an open task whose form is missing or cannot be prepared, so that other tasks keep working. */
@Component
public class UnavailableTasks {

    private static final Logger LOG = LoggerFactory.getLogger(UnavailableTasks.class);

    private final DeployedForms forms;
    private final ModelIncidents incidents;
    private final JobItems items;
    private final TaskQueries queries;

    UnavailableTasks(DeployedForms forms, ModelIncidents incidents, JobItems items, TaskQueries queries) {
        this.forms = forms;
        this.incidents = incidents;
        this.items = items;
        this.queries = queries;
    }

    public boolean lacksForm(TaskRow task) {
        return forms.find(task.processDefinition(), task.form()).isEmpty();
    }

    /** Reports a missing form in the current transaction. */
    public void check(TaskRow task) {
        if (lacksForm(task)) {
            incidents.reportTask(task.id(), ModelFailure.missingForm(task.form()));
        }
    }

    /** Covers the tasks that an earlier version of Hito has opened. */
    @OnTheHour
    void checkAll() {
        List<TaskRow> tasks = queries.oneOpenPerForm().stream()
                .filter(this::lacksForm)
                .flatMap(it -> queries.openAt(it.process(), List.of(it.element())).stream())
                .toList();
        items.forEach("task-forms", tasks, it -> new JobItem(it.id(), it.initiative()), this::check);
    }

    /** Prepares a task's form. Business errors and database failures pass through unchanged. */
    public <T> T prepare(TaskRow task, Supplier<T> form) {
        if (lacksForm(task)) {
            throw report(task, ModelFailure.missingForm(task.form()));
        }
        try {
            return form.get();
        } catch (ProblemException | DataAccessException other) {
            throw other;
        } catch (RuntimeException defect) {
            throw failed(task, defect);
        }
    }

    ModelFailure failed(TaskRow task, RuntimeException defect) {
        LOG.error("Task {} cannot be shown; see /incidents", task.id(), defect);
        return report(task, ModelFailure.notShown(task.form()));
    }

    /** The reading transaction cannot store the incident, so this is done after the request. */
    private ModelFailure report(TaskRow task, ModelFailure failure) {
        if (RequestContextHolder.getRequestAttributes() != null && AsOfTime.read() == null) {
            AfterRequest.then(() -> incidents.reportTask(task.id(), failure));
        }
        return failure;
    }
}
