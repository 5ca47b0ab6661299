package org.hito.bench.rest;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.servlet.Servlet;
import java.nio.file.Files;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.catalina.Context;
import org.apache.catalina.Wrapper;
import org.apache.catalina.startup.Tomcat;
import org.camunda.bpm.container.RuntimeContainerDelegate;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineConfiguration;
import org.camunda.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.camunda.bpm.engine.impl.persistence.StrongUuidGenerator;
import org.camunda.bpm.model.bpmn.Bpmn;

/**
 * The reference system for benchmarks: the engine with its own REST API, in its default configuration (full history),
 * without sign-in. That API is only on the benchmark's class path, so its classes are named by strings.
 */
public final class EngineRest {

    public static final String PROCESS = "bare";
    public static final String ASSIGNEE = "director";

    private static final String RESOURCES = "org.camunda.bpm.engine.rest.impl.CamundaRestResources";
    private static final String SERVLET = "org.glassfish.jersey.servlet.ServletContainer";

    private EngineRest() {}

    /** @param args the port, and the URL of an empty database or one that it has used before */
    public static void main(String[] args) throws Exception {
        RuntimeContainerDelegate.INSTANCE.get().registerProcessEngine(engine(args[1]));
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(Files.createTempDirectory("engine-rest").toString());
        tomcat.setPort(Integer.parseInt(args[0]));
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        Context context = tomcat.addContext("", null);
        Servlet servlet =
                (Servlet) Class.forName(SERVLET).getDeclaredConstructor().newInstance();
        Wrapper wrapper = Tomcat.addServlet(context, "rest", servlet);
        wrapper.addInitParameter(
                "jersey.config.server.provider.classnames",
                Stream.concat(classes("getResourceClasses"), classes("getConfigurationClasses"))
                        .collect(Collectors.joining(",")));
        context.addServletMappingDecoded("/*", "rest");
        tomcat.start();
        tomcat.getServer().await();
    }

    private static Stream<String> classes(String method) throws ReflectiveOperationException {
        Collection<?> classes =
                (Collection<?>) Class.forName(RESOURCES).getMethod(method).invoke(null);
        return classes.stream().map(it -> ((Class<?>) it).getName());
    }

    private static ProcessEngine engine(String url) {
        HikariDataSource source = new HikariDataSource();
        source.setJdbcUrl(url);
        StandaloneProcessEngineConfiguration configuration = new StandaloneProcessEngineConfiguration();
        configuration.setDataSource(source);
        configuration.setDatabaseSchemaUpdate(ProcessEngineConfiguration.DB_SCHEMA_UPDATE_TRUE);
        configuration.setHistory(ProcessEngineConfiguration.HISTORY_FULL);
        // as in the engine's Spring Boot starter
        configuration.setIdGenerator(new StrongUuidGenerator());
        configuration.setJobExecutorActivate(false);
        configuration.setEnforceHistoryTimeToLive(false);
        ProcessEngine engine = configuration.buildProcessEngine();
        engine.getRepositoryService()
                .createDeployment()
                .name(PROCESS)
                .enableDuplicateFiltering(true)
                .addModelInstance(
                        "bare.bpmn",
                        Bpmn.createExecutableProcess(PROCESS)
                                .startEvent()
                                .userTask("first")
                                .camundaAssignee(ASSIGNEE)
                                .userTask("second")
                                .camundaAssignee(ASSIGNEE)
                                .endEvent()
                                .done())
                .deploy();
        return engine;
    }
}
