package org.hito.admin.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchRuntimeException;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.jobexecutor.JobExecutor;
import org.camunda.bpm.engine.impl.jobexecutor.SequentialJobAcquisitionRunnable;
import org.hito.notification.smtp.MailErrorText;
import org.hito.platform.database.DatabaseMonitor;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.PausedJobs;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Tests the metrics, HTTP responses and log output while the database refuses every connection. */
@HitoTest
@ExtendWith(OutputCaptureExtension.class)
@AtDepth(Depth.THOROUGH)
class DatabaseOutageIT {

    /** Half of the time that the pool would wait. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final HttpClient http = HttpClient.newHttpClient();

    @LocalServerPort
    int port;

    @Value("${spring.datasource.url}")
    String url;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    List<MeterBinder> meterBinders;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    DatabaseMonitor monitor;

    private MetricsPort metrics;

    /** Any other application that starts in this JVM resets Logback, which removes the filter. */
    @BeforeEach
    void installLogFilter(@Autowired @Qualifier("outageLogFilter") SmartLifecycle filter) {
        if (!filter.isRunning()) {
            filter.start();
        }
    }

    @BeforeEach
    void openMetrics() {
        metrics = new MetricsPort(0, meterBinders);
        metrics.open();
    }

    @AfterEach
    void restore() throws SQLException {
        metrics.close();
        allowConnections(true);
        await().atMost(TIMEOUT).until(monitor::check);
    }

    @Test
    void requestsReturn503DuringAnOutageAndOnlyItsStartAndEndAreLogged(CapturedOutput output) throws Exception {
        community.person("operator", "ADMINISTRATOR");
        String[] token = {"Authorization", as.bearer("operator")};
        String[] session = {"Cookie", "SESSION=" + as.session("operator")};
        String[] browser = {"Accept", "text/html,*/*;q=0.8"};
        assertThat(get(port, "/", session).statusCode()).isEqualTo(200);
        assertThat(metric("hito_database_up")).isOne();
        double errors = metric("hito_server_errors_total");
        double outages = metric("hito_database_outages_total");
        int logged = output.length();

        allowConnections(false);
        String[] htmlOnly = {"Accept", "text/html"};
        String[] textOnly = {"Accept", "text/plain"};
        for (String[] headers : List.of(session, token, browser, htmlOnly, textOnly)) {
            for (String path : List.of("/actuator/health", "/actuator/health/readiness")) {
                HttpResponse<String> health = get(port, path, headers);
                assertThat(health.statusCode()).isEqualTo(503);
                assertThat(JsonPath.<String>read(health.body(), "$.status")).isEqualTo("DOWN");
            }
            assertThat(get(port, "/actuator/health/liveness", headers).body()).isEqualTo("{\"status\":\"UP\"}");
        }
        HttpResponse<String> api = get(port, "/api/me", token);
        assertThat(api.statusCode()).isEqualTo(503);
        assertThat(api.body()).contains("urn:hito:problem:unavailable");
        HttpResponse<String> page = get(port, "/", session);
        assertThat(page.statusCode()).isEqualTo(503);
        assertThat(page.headers().firstValue("Retry-After")).isPresent();
        Matcher style = Pattern.compile("/assets/app[^\"]*\\.css").matcher(page.body());
        assertThat(style.find()).as(page.body()).isTrue();
        assertThat(get(port, style.group(), session).statusCode()).isEqualTo(200);
        RuntimeException failure =
                catchRuntimeException(() -> jdbc.sql("SELECT 1").query().singleValue());
        Logger job = LoggerFactory.getLogger(getClass());
        job.error("Job {} failed", "one", failure);
        job.error("The mail job failed, and runs again at its next interval: {}", MailErrorText.cause(failure));
        job.warn("Unrelated");

        assertThat(metric("hito_database_up")).isZero();
        assertThat(metric("hito_database_outages_total")).isEqualTo(outages + 1);
        assertThat(metric("hito_server_errors_total")).isEqualTo(errors + 2);
        assertThat(metric("hito_heap_used_bytes")).isBetween(1.0, metric("hito_heap_max_bytes"));

        allowConnections(true);
        await().atMost(TIMEOUT)
                .until(() -> get(port, "/actuator/health", session).statusCode() == 200);
        assertThat(get(port, "/", session).statusCode()).isEqualTo(200);
        assertThat(output.getAll().substring(logged).lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("ERROR", "The database is unreachable"),
                        line -> assertThat(line).contains("Unrelated"),
                        line -> assertThat(line).contains("The database is back after"));
    }

    @Test
    void theScheduledCheckDetectsAnOutageAndFailingJobsLogNothing(
            CapturedOutput output, @Autowired PausedJobs jobs, @Autowired ProcessEngineConfigurationImpl settings)
            throws Exception {
        JobExecutor engine = settings.getJobExecutor();
        int logged = output.length();
        Future<?> watch = jobs.resume("DatabaseMonitor.watch");
        allowConnections(false);
        try {
            await().atMost(TIMEOUT).until(monitor::isDown);
        } finally {
            watch.cancel(false);
        }

        Future<?> cleanUp = jobs.resume("IdempotencyKeys.deleteExpired");
        engine.start();
        try {
            var acquisition = (SequentialJobAcquisitionRunnable) engine.getAcquireJobsRunnable();
            await().atMost(TIMEOUT)
                    .until(() -> acquisition.getAcquisitionContext().getAcquisitionException() != null);
        } finally {
            cleanUp.cancel(false);
            engine.shutdown();
        }

        assertThat(output.getAll().substring(logged).lines())
                .singleElement()
                .satisfies(line -> assertThat(line).contains("The database is unreachable"));
    }

    @Test
    void metricsDetectAnOutageByThemselves() throws Exception {
        allowConnections(false);

        assertThat(metric("hito_database_up")).isZero();
    }

    @Test
    void aLostConnectionIsNoOutageAndSqlErrorsAreLogged(CapturedOutput output) throws Exception {
        assertThat(monitor.check()).isTrue();
        endConnections();
        LoggerFactory.getLogger(getClass()).warn("A query failed", new SQLException("syntax error"));

        assertThat(monitor.check()).isTrue();
        assertThat(output).contains("A query failed").doesNotContain("unreachable");
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> jdbc.sql("SELECT true").query(Boolean.class).single());
    }

    private void allowConnections(boolean allow) throws SQLException {
        asSuperuser("ALTER DATABASE %s ALLOW_CONNECTIONS " + allow);
        if (!allow) {
            endConnections();
        }
    }

    private void endConnections() throws SQLException {
        asSuperuser("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = '%s'");
    }

    private void asSuperuser(String sql) throws SQLException {
        try (Connection server = TestPostgres.asSuperuser("postgres");
                Statement statement = server.createStatement()) {
            statement.execute(sql.formatted(url.substring(url.lastIndexOf('/') + 1)));
        }
    }

    private double metric(String name) throws Exception {
        String text = get(metrics.address(), "/metrics", "Accept", "text/plain").body();
        Matcher value = Pattern.compile("(?m)^" + name + " (.+)$").matcher(text);
        assertThat(value.find()).as(text).isTrue();
        return Double.parseDouble(value.group(1));
    }

    private HttpResponse<String> get(int at, String path, String... headers) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + at + path))
                        .headers(headers)
                        .timeout(TIMEOUT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
