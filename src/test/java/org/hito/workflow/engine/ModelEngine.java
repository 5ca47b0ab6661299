package org.hito.workflow.engine;

import java.util.Collection;
import java.util.Date;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineConfiguration;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.camunda.bpm.engine.test.assertions.bpmn.AbstractAssertions;
import org.camunda.bpm.engine.test.mock.MockExpressionManager;
import org.camunda.bpm.engine.test.mock.Mocks;
import org.camunda.community.process_test_coverage.engine.platform7.ProcessCoverageConfigurator;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.testing.TestPostgres;

/**
 * A process engine for testing models without the application. It has its own database, uses stubs for the beans that the
 * models name, and runs no background jobs.
 */
public final class ModelEngine {

    private ModelEngine() {}

    /** Fails the test class if a node or flow of a model was never executed, except in the named helper models. */
    public static ProcessEngineCoverageExtension coveringAllBut(String... helpers) {
        AbstractAssertions.init(SharedConfiguration.INSTANCE.buildProcessEngine());
        return ProcessEngineCoverageExtension.builder(SharedConfiguration.INSTANCE)
                .excludeProcessDefinitionKeys(helpers)
                .assertClassCoverageAtLeast(1.0)
                .build();
    }

    /** Registers the bean that a service task calls. */
    public static void delegate(String bean, JavaDelegate delegate) {
        Mocks.register(bean, delegate);
    }

    /** Registers the bean that supplies a timer's date. */
    public static void date(String bean, DateOf date) {
        Mocks.register(bean, date);
    }

    /** Registers the bean that supplies a repeating timer's cycle. */
    public static void cycle(String bean, CycleOf cycle) {
        Mocks.register(bean, cycle);
    }

    /** Registers the bean that supplies a multi-instance task's collection. */
    public static void rows(String bean, RowsOf rows) {
        Mocks.register(bean, rows);
    }

    /** Registers the bean that evaluates a completion condition. */
    public static void condition(String bean, Condition condition) {
        Mocks.register(bean, condition);
    }

    public interface DateOf {
        Date of(DelegateExecution execution);
    }

    public interface CycleOf {
        String of(DelegateExecution execution);
    }

    public interface RowsOf {
        Collection<String> of(DelegateExecution execution);
    }

    public interface Condition {
        boolean test(DelegateExecution execution);
    }

    /** Built once: the coverage extension builds whatever configuration it is given, once per test class. */
    private static final class SharedConfiguration extends StandaloneProcessEngineConfiguration {

        static final SharedConfiguration INSTANCE = new SharedConfiguration();

        private SharedConfiguration() {
            setProcessEngineName("models");
            TestPostgres.Database database = TestPostgres.fresh();
            setJdbcUrl(database.url());
            setJdbcUsername(database.application());
            setJdbcPassword(database.applicationPassword());
            setJdbcDriver("org.postgresql.Driver");
            setDatabaseSchemaUpdate(ProcessEngineConfiguration.DB_SCHEMA_UPDATE_FALSE);
            setJobExecutorActivate(false);
            setHistory(ProcessEngineConfiguration.HISTORY_ACTIVITY);
            setEnforceHistoryTimeToLive(true);
            setMetricsEnabled(false);
            setExpressionManager(new MockExpressionManager());
            ProcessCoverageConfigurator.initializeProcessCoverageExtensions(this);
        }

        @Override
        public ProcessEngine buildProcessEngine() {
            return processEngine == null ? super.buildProcessEngine() : processEngine;
        }
    }
}
