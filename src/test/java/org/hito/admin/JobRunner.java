package org.hito.admin;

import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.jobexecutor.ExecuteJobHelper;
import org.camunda.bpm.engine.impl.jobexecutor.JobExecutorContext;
import org.camunda.bpm.engine.runtime.Job;
import org.springframework.boot.test.context.TestComponent;

/** Runs a job once as the job executor does, including failure handling, but immediately and in this thread. */
@TestComponent
public class JobRunner {

    private final ProcessEngine engine;

    JobRunner(ProcessEngine engine) {
        this.engine = engine;
    }

    /** @return whether the job succeeded */
    public boolean run(String job) {
        var configuration = (ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration();
        Context.setJobExecutorContext(new JobExecutorContext());
        try {
            ExecuteJobHelper.executeJob(job, configuration.getCommandExecutorTxRequired());
            return true;
        } catch (RuntimeException failed) {
            return false;
        } finally {
            Context.removeJobExecutorContext();
        }
    }

    /** Returns the timer job at an element of the process with this business key. */
    Job timer(String businessKey, String element) {
        String instance = engine.getRuntimeService()
                .createProcessInstanceQuery()
                .processInstanceBusinessKey(businessKey)
                .singleResult()
                .getId();
        return engine.getManagementService()
                .createJobQuery()
                .processInstanceId(instance)
                .activityId(element)
                .singleResult();
    }
}
