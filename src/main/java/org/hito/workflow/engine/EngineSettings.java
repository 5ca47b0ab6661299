package org.hito.workflow.engine;

import java.util.ArrayList;
import java.util.List;
import org.apache.ibatis.session.Configuration;
import org.camunda.bpm.engine.ProcessEngineConfiguration;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.interceptor.CommandInterceptor;
import org.camunda.bpm.engine.impl.persistence.StrongUuidGenerator;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionManager;
import org.camunda.bpm.engine.impl.persistence.entity.TaskManager;
import org.camunda.bpm.engine.spring.SpringProcessEngineConfiguration;
import org.camunda.bpm.spring.boot.starter.configuration.Ordering;
import org.camunda.bpm.spring.boot.starter.configuration.impl.AbstractCamundaConfiguration;
import org.hito.audit.AuditLog;
import org.hito.workflow.validation.ModelParse;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * The engine configuration that {@code application.yaml} cannot express: minimal features and history, restrictions on what
 * models may call, and job retries.
 */
@Component
@Order(Ordering.DEFAULT_ORDER + 1)
class EngineSettings extends AbstractCamundaConfiguration {

    private final ListableBeanFactory beans;

    EngineSettings(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void preInit(SpringProcessEngineConfiguration engine) {
        components(engine);
        history(engine);
        security(engine);
        jobs(engine);
    }

    @Override
    public void postInit(SpringProcessEngineConfiguration engine) {

        releaseSqlFragments(engine.getSqlSessionFactory().getConfiguration());
    }

    /** The shared SQL fragments keep whole XML documents in memory, and are not needed once all statements are built. */
    private static void releaseSqlFragments(Configuration statements) {
        statements.getMappedStatementNames();
        statements.getSqlFragments().clear();
    }

    private static void components(ProcessEngineConfigurationImpl engine) {
        engine.setIdGenerator(new StrongUuidGenerator());
        engine.setCmmnEnabled(false);
        engine.setDmnEnabled(true);
        engine.setStandaloneTasksEnabled(false);
        engine.setCustomSessionFactories(List.of(
                CustomManagerFactory.of(TaskManager.class, LightweightTaskManager::new),
                CustomManagerFactory.of(ProcessDefinitionManager.class, CachingDefinitionManager::new)));
        engine.setTaskMetricsEnabled(false);
        engine.setTenantCheckEnabled(false);
        engine.setAuthorizationEnabled(false);
    }

    private void history(ProcessEngineConfigurationImpl engine) {
        engine.setCustomHistoryLevels(List.of(new StepHistoryLevel()));
        engine.setHistory(StepHistoryLevel.NAME);
        engine.setHistoryEventHandler(new StepHistoryHandler(() -> beans.getBean(AuditLog.EngineHistory.class)));
        engine.setHistoryEventProducer(new CachingHistoryEventProducer());
        engine.setHistoryTimeToLive(ModelParse.TIME_TO_LIVE);
        // Nothing may be deleted before {@link ProcessHistoryArchiver} has archived it, so no removal time is written
        // either.
        engine.setHistoryCleanupEnabled(false);
        engine.setHistoryCleanupStrategy(ProcessEngineConfiguration.HISTORY_CLEANUP_STRATEGY_END_TIME_BASED);
        engine.setHistoryRemovalTimeStrategy(ProcessEngineConfiguration.HISTORY_REMOVAL_TIME_STRATEGY_NONE);
    }

    /** A person who can deploy a model must not be able to call arbitrary code. */
    private void security(SpringProcessEngineConfiguration engine) {
        engine.setBeans(new ModelBeans(beans));
        engine.setEnableExpressionsInAdhocQueries(false);
        engine.setEnableExpressionsInStoredQueries(false);
        engine.setEnableXxeProcessing(false);
        engine.setJavaSerializationFormatEnabled(false);
        engine.setEnableFetchScriptEngineFromProcessApplication(false);
        engine.setScriptEngineResolver(new NoScripts());
        List<CommandInterceptor> interceptors = new ArrayList<>(List.of(new QueryGuard(), new JobLocks(beans)));
        if (engine.getCustomPreCommandInterceptorsTxRequired() != null) {
            interceptors.addAll(engine.getCustomPreCommandInterceptorsTxRequired());
        }
        engine.setCustomPreCommandInterceptorsTxRequired(interceptors);
    }

    private void jobs(ProcessEngineConfigurationImpl engine) {
        engine.setCustomJobHandlers(DueTimers.handlers());
        engine.setFailedJobCommandFactory(new EarlyTimerRetryFactory());
        engine.setCustomIncidentHandlers(List.of(new JobIncidentHandler(beans.getBeanProvider(AuditLog.class))));
        engine.setFailedJobRetryTimeCycle("PT10S,PT1M,PT10M,PT1H");
        engine.setJobExecutorAcquireByDueDate(true);
    }
}
