package org.hito.testing;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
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
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Records the SQL statements that one thread runs. Use {@link #of} for direct calls and {@code MockMvc}, and {@link #HEADER} for
 * requests to the real server.
 */
@TestConfiguration(proxyBeanMethods = false)
public class Statements {

    /** The server records the statements of a request with this header. Its value is a unique id for {@link #ofRequest}. */
    public static final String HEADER = "X-Test-Statements";

    private static final Pattern WRITE = Pattern.compile("(?i)\\b(INSERT INTO|UPDATE \\S+( \\w+)? SET|DELETE FROM)\\b");
    private static final Map<String, CompletableFuture<List<Statement>>> REQUESTS = new ConcurrentHashMap<>();

    private static final ThreadLocal<@Nullable List<Statement>> HEARD = new ThreadLocal<>();

    private static final ThreadLocal<@Nullable List<String>> COMMITTED = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable Long> POSITION = new ThreadLocal<>();
    private static final AtomicLong APPENDS = new AtomicLong();

    /** @param values the bound parameters, so that equal statements are the same query */
    public record Statement(String sql, String values) {}

    /** Work that may throw an exception. */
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

    /** The statements of the work that have changed rows and were not rolled back. */
    public static List<String> committedBy(Work work) throws Exception {
        List<String> committed = new ArrayList<>();
        COMMITTED.set(committed);
        try {
            work.run();
        } finally {
            COMMITTED.remove();
        }
        return committed;
    }

    /**
     * Returns a number that orders the work's last audit entries among those of other threads, or 0 if it has written none.
     * The number is taken while the heads of their streams are locked.
     */
    public static long auditPositionOf(Work work) throws Exception {
        POSITION.set(0L);
        try {
            work.run();
            return POSITION.get();
        } finally {
            POSITION.remove();
        }
    }

    /** Waits until the server has finished the request, which can be after the client has the response. */
    public static List<Statement> ofRequest(String id) {
        try {
            return recording(id).orTimeout(1, TimeUnit.MINUTES).join();
        } finally {
            REQUESTS.remove(id);
        }
    }

    private static CompletableFuture<List<Statement>> recording(String id) {
        return REQUESTS.computeIfAbsent(id, it -> new CompletableFuture<>());
    }

    @Bean
    static FilterRegistrationBean<Filter> statementRecorder() {
        FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>((request, response, chain) -> {
            String id = ((HttpServletRequest) request).getHeader(HEADER);
            if (id == null) {
                chain.doFilter(request, response);
                return;
            }
            List<Statement> statements = new ArrayList<>();
            HEARD.set(statements);
            try {
                chain.doFilter(request, response);
            } finally {
                HEARD.remove();
                recording(id).complete(statements);
            }
        });
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return registration;
    }

    @Bean
    static BeanPostProcessor recordingDataSource() {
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
            if (POSITION.get() != null
                    && queries.stream().anyMatch(it -> it.getQuery().contains("INSERT INTO audit_entry"))) {
                POSITION.set(APPENDS.incrementAndGet());
            }
            List<String> committed = COMMITTED.get();
            if (committed != null && execution.isSuccess() && !Objects.equals(execution.getResult(), 0)) {
                queries.stream()
                        .map(QueryInfo::getQuery)
                        .filter(WRITE.asPredicate())
                        .forEach(sql -> afterCommit(() -> committed.add(sql)));
            }
        }

        private static void afterCommit(Runnable action) {
            if (!TransactionSynchronizationManager.isActualTransactionActive()
                    || !TransactionSynchronizationManager.isSynchronizationActive()) {
                action.run();
                return;
            }
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    action.run();
                }
            });
        }
    }
}
