package org.hito.bench;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.QueryInfo;
import net.ttddyy.dsproxy.listener.MethodExecutionContext;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

/** Records the database round trips: executed statements and batches, commits and rollbacks. */
@TestConfiguration(proxyBeanMethods = false)
class RoundTrips {

    /** Per thread, to exclude the statements of timers and jobs, for which no user waits. */
    private static final ThreadLocal<List<String>> SENT = new ThreadLocal<>();

    static List<String> of(Runnable work) {
        List<String> sent = new ArrayList<>();
        SENT.set(sent);
        try {
            work.run();
        } finally {
            SENT.remove();
        }
        return sent;
    }

    @Bean
    static BeanPostProcessor countedDataSource() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof DataSource dataSource && !Proxy.isProxyClass(bean.getClass())
                        ? ProxyDataSourceBuilder.create(dataSource)
                                .beforeQuery((execution, queries) -> sent(queries.stream()
                                        .map(QueryInfo::getQuery)
                                        .distinct()
                                        .collect(Collectors.joining("; "))))
                                .beforeMethod(RoundTrips::ending)
                                .build()
                        : bean;
            }
        };
    }

    private static void ending(MethodExecutionContext call) {
        String method = call.getMethod().getName();
        if (call.getTarget() instanceof Connection && (method.equals("commit") || method.equals("rollback"))) {
            sent(method);
        }
    }

    private static void sent(String statement) {
        List<String> sent = SENT.get();
        if (sent != null) {
            sent.add(statement.replaceAll("\\s+", " "));
        }
    }
}
