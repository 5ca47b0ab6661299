package org.hito.platform.servlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.stream.IntStream;
import org.hito.platform.problem.TooManyRequests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateLimitTest {

    private Duration elapsed = Duration.ZERO;

    @Test
    void callerIsAdmittedAfterWaitingTheReportedDelay() {
        RateLimit limit = perMinute(3);
        IntStream.range(0, 3).forEach(it -> limit.consume("a"));

        assertMustWait(limit, "a", 20);
        elapsed = Duration.ofSeconds(19);
        assertMustWait(limit, "a", 1);
        elapsed = Duration.ofSeconds(20);
        limit.consume("a");
        assertMustWait(limit, "a", 20);
    }

    @Test
    void manyOtherCallersDoNotFreeOneThatKeepsFlooding() {
        RateLimit limit = perMinute(1);
        limit.consume("flooding");
        for (int i = 0; i < RateLimit.MAX_CALLERS + 10; i++) {
            limit.consume("other " + i);
            if (i % 1_000 == 0) {
                assertMustWait(limit, "flooding", 60);
            }
        }

        assertMustWait(limit, "flooding", 60);
    }

    @Test
    void zeroMeansNoLimitAndANegativeLimitIsRejected() {
        assertThatCode(() -> perMinute(0).consume("a")).doesNotThrowAnyException();
        assertThatThrownBy(() -> new LimitSettings(1, -1, 1, 1, 1, 1)).hasMessageContaining("hito.limits");
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.7, 192.0.2.7",
        "::ffff:192.0.2.7, ::ffff:192.0.2.7",
        "2001:db8:1:2:3:4:5:6, 2001:db8:1:2",
        "2001:db8:1:2::9, 2001:db8:1:2",
        "2001:db8::3:4:5:6, 2001:db8:0:0",
        "2001:db8::, 2001:db8:0:0",
        "::1, 0:0:0:0"
    })
    void theAddressesOfOneIpv6NetworkAreOneCaller(String address, String caller) {
        assertThat(RateLimits.network(address)).isEqualTo(caller);
    }

    private static void assertMustWait(RateLimit limit, String caller, long seconds) {
        assertThatThrownBy(() -> limit.consume(caller))
                .isInstanceOfSatisfying(
                        TooManyRequests.class, it -> assertThat(it.retryAfter()).isEqualTo(seconds));
    }

    private RateLimit perMinute(int allowance) {
        return new RateLimit(allowance, Duration.ofMinutes(1), "problem.too-many-requests", new TimeMeter() {
            @Override
            public long currentTimeNanos() {
                return elapsed.toNanos();
            }

            @Override
            public boolean isWallClockBased() {
                return false;
            }
        });
    }
}
