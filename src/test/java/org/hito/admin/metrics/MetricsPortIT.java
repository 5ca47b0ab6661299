package org.hito.admin.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.binder.MeterBinder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Tests the monitoring metrics on their separate port. */
@HitoTest
@AtDepth(Depth.CI)
class MetricsPortIT {

    private final HttpClient browser = HttpClient.newHttpClient();

    @LocalServerPort
    int port;

    @Autowired
    List<MeterBinder> meterBinders;

    @Autowired
    MetricsPort asSet;

    @Test
    void exposesRequestJobMailPoolAndCheckpointMetrics() throws Exception {
        assertThat(asSet.address()).as("off unless set").isZero();
        get(port, "/sign-in");
        get(port, "/sign-in");

        MetricsPort metrics = new MetricsPort(0, meterBinders);
        metrics.open();
        try {
            assertThat(get(metrics.address(), "/metrics"))
                    .containsPattern("(?m)^# TYPE hito_requests_total counter$")
                    .containsPattern("(?m)^hito_requests_total ([2-9]|\\d\\d+)\\.0$")
                    .containsPattern("(?m)^hito_jobs_stuck 0\\.0$")
                    .containsPattern("(?m)^hito_mails_waiting \\d+\\.0$")
                    .containsPattern("(?m)^hito_pool_active \\d+\\.0$")
                    .containsPattern("(?m)^hito_checkpoint_age_seconds \\d+\\.0$");
        } finally {
            metrics.close();
        }
    }

    @Test
    void keepsTheReleasedNamesAndLeavesOutAModuleThatFails() throws Exception {
        List<MeterBinder> withFailure = new ArrayList<>(meterBinders);
        withFailure.add(0, registry -> {
            throw new IllegalStateException("The database is down");
        });
        MetricsPort metrics = new MetricsPort(0, withFailure);
        metrics.open();
        try {
            String text = get(metrics.address(), "/metrics");
            assertThat(Pattern.compile("(?m)^(\\w+) \\d")
                            .matcher(text)
                            .results()
                            .map(it -> it.group(1)))
                    .containsExactlyInAnyOrder(
                            "hito_checkpoint_age_seconds",
                            "hito_connections",
                            "hito_database_outages_total",
                            "hito_database_size_bytes",
                            "hito_database_up",
                            "hito_heap_max_bytes",
                            "hito_heap_used_bytes",
                            "hito_server_errors_total",
                            "hito_disk_free_megabytes",
                            "hito_jobs_due",
                            "hito_jobs_stuck",
                            "hito_mails_refused",
                            "hito_mails_waiting",
                            "hito_mails_waiting_seconds",
                            "hito_pool_active",
                            "hito_pool_waiting",
                            "hito_request_errors_total",
                            "hito_request_seconds_total",
                            "hito_requests_total",
                            "hito_trail_alarms",
                            "hito_record_alarms",
                            "hito_webhooks_failing",
                            "hito_webhooks_undelivered");
        } finally {
            metrics.close();
        }
    }

    private String get(int at, String path) throws Exception {
        return browser.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + at + path))
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }
}
