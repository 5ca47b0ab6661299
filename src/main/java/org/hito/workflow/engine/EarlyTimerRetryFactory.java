package org.hito.workflow.engine;

import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.jobexecutor.DefaultFailedJobCommandFactory;
import org.camunda.bpm.engine.impl.persistence.entity.JobEntity;
import org.hito.platform.lock.InitiativeInUse;
import org.jspecify.annotations.Nullable;

/** Counts no failed attempt for a timer that fired too early, or for a job that {@link JobLocks} has repeated or postponed. */
class EarlyTimerRetryFactory extends DefaultFailedJobCommandFactory {

    @Override
    public Command<Object> getCommand(String job, Throwable failure) {
        if (InitiativeInUse.isCausedByLock(failure)) {
            return context -> null;
        }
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
