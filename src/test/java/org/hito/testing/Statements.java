package org.hito.testing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.ExecutionInfo;
import net.ttddyy.dsproxy.QueryInfo;
import net.ttddyy.dsproxy.listener.QueryExecutionListener;
import net.ttddyy.dsproxy.support.ProxyDataSource;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

/** What is asked of the database by one piece of work, as long as it stays in its thread; requests of {@code MockMvc} do. */
@TestConfiguration(proxyBeanMethods = false)
public class Statements {

    private static final ThreadLocal<@Nullable List<Statement>> HEARD = new ThreadLocal<>();

    /** @param values those that were put in, so that two statements that are alike ask the same */
    public record Statement(String sql, String values) {}

    /** Work that may fail. */
    public interface Work {
        void run() throws Exception;
    }

    public static List<Statement> of(Work work) throws Exception {
        List<Statement> heard = new ArrayList<>();
        HEARD.set(heard);
        try {
            work.run();
        } finally {
            HEARD.remove();
        }
        return heard;
    }

    @Bean
    static BeanPostProcessor heardDataSource() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof DataSource source && !(bean instanceof ProxyDataSource)
                        ? ProxyDataSourceBuilder.create(source)
                                .listener(new Listening())
                                .build()
                        : bean;
            }
        };
    }

    private static final class Listening implements QueryExecutionListener {

        @Override
        public void beforeQuery(ExecutionInfo execution, List<QueryInfo> queries) {
            List<Statement> heard = HEARD.get();
            if (heard != null) {
                queries.forEach(it -> heard.add(new Statement(it.getQuery(), values(it))));
            }
        }

        private static String values(QueryInfo query) {
            return query.getParametersList().stream()
                    .flatMap(List::stream)
                    .map(it -> it.getArgs()[1] instanceof Object[] many ? Arrays.toString(many) : "" + it.getArgs()[1])
                    .collect(Collectors.joining(", "));
        }

        @Override
        public void afterQuery(ExecutionInfo execution, List<QueryInfo> queries) {
            // heard before
        }
    }
}
