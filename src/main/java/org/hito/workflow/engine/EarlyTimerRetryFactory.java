package org.hito.workflow.engine;

import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.jobexecutor.DefaultFailedJobCommandFactory;
import org.camunda.bpm.engine.impl.persistence.entity.JobEntity;
import org.jspecify.annotations.Nullable;

/** Reschedules a timer that fired too early, without counting a failed attempt. */
class EarlyTimerRetryFactory extends DefaultFailedJobCommandFactory {

    @Override
    public Command<Object> getCommand(String job, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NotYetDue early) {
                return context -> reschedule(context, job, early);
            }
        }
        return super.getCommand(job, failure);
    }

    @SuppressWarnings("NullAway") // Engine commands return null.
    private static @Nullable Object reschedule(CommandContext context, String id, NotYetDue early) {
        JobEntity job = context.getJobManager().findJobById(id);
        if (job != null) {
            job.unlock();
            job.setDuedate(early.due());
        }
        return null;
    }
}
