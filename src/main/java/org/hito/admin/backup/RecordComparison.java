package org.hito.admin.backup;

import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.springframework.beans.factory.annotation.AutowiredAnnotationBeanPostProcessor;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;
import org.springframework.context.annotation.FullyQualifiedAnnotationBeanNameGenerator;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares the records of a restored database with its audit log, using {@link RecordCheck}. It does not start the
 * application, which would run timers and send mail; a plain bean factory creates only the beans that the check calls.
 * So the check may use JDBC, JSON and settings, but no auto-configured bean, such as the process engine or a Spring
 * Data repository.
 */
final class RecordComparison {

    private RecordComparison() {}

    /** @param data the folder with the restored checkpoints */
    static List<Difference> differences(
            DataSource database, Path data, ConfigurableEnvironment configurableEnvironment) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.merge(configurableEnvironment);
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("restored", Map.of("hito.data-dir", data.toString())));
        DefaultListableBeanFactory beans = components(environment);
        try {
            JdbcTransactionManager transactions = new JdbcTransactionManager(database);
            JsonMapper.Builder json = JsonMapper.builder();
            beans.getBeanProvider(JsonMapperBuilderCustomizer.class).forEach(it -> it.customize(json));
            Map.of(
                            "environment",
                            environment,
                            "dataSource",
                            database,
                            "jdbcTemplate",
                            new JdbcTemplate(database),
                            "jdbcClient",
                            JdbcClient.create(database),
                            "transactionManager",
                            transactions,
                            "transactionTemplate",
                            new TransactionTemplate(transactions),
                            "jsonMapper",
                            json.build())
                    .forEach(beans::registerSingleton);
            return beans.getBean(RecordCheck.class).findAll();
        } finally {
            beans.destroySingletons();
        }
    }

    private static DefaultListableBeanFactory components(ConfigurableEnvironment environment) {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.setBeanClassLoader(RecordComparison.class.getClassLoader());
        beans.setAutowireCandidateResolver(new OnFirstCall());
        beans.setConversionService(ApplicationConversionService.getSharedInstance());
        beans.addEmbeddedValueResolver(environment::resolveRequiredPlaceholders);
        AutowiredAnnotationBeanPostProcessor constructors = new AutowiredAnnotationBeanPostProcessor();
        constructors.setBeanFactory(beans);
        beans.addBeanPostProcessor(constructors);

        ClassPathBeanDefinitionScanner scanner = new ClassPathBeanDefinitionScanner(beans, true, environment);
        scanner.setResourceLoader(new DefaultResourceLoader(RecordComparison.class.getClassLoader()));
        scanner.setIncludeAnnotationConfig(false);
        scanner.setBeanNameGenerator(FullyQualifiedAnnotationBeanNameGenerator.INSTANCE);
        scanner.scan("org.hito");
        return beans;
    }

    /** Injects collaborators as if they were marked {@code @Lazy}, except for the plain JDBC and JSON objects. */
    private static final class OnFirstCall extends ContextAnnotationAutowireCandidateResolver {

        private static final List<String> READY = List.of(
                "java.",
                "javax.",
                "tools.jackson.",
                "org.springframework.jdbc.core.JdbcTemplate",
                "org.springframework.jdbc.core.simple.",
                "org.springframework.transaction.");

        @Override
        protected boolean isLazy(DependencyDescriptor dependency) {
            Class<?> type = dependency.getDependencyType();
            return getSuggestedValue(dependency) == null
                    && !Modifier.isFinal(type.getModifiers())
                    && READY.stream().noneMatch(type.getName()::startsWith);
        }
    }
}
