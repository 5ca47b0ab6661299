package org.hito.platform.database;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.stereotype.Component;

/**
 * Drops the warnings and errors that an outage of the database causes in requests, jobs and libraries. {@link DatabaseMonitor}
 * logs the outage once instead. An SQL error is still logged if the database answers.
 */
@Component
class OutageLogFilter implements SmartLifecycle {

    private final DatabaseMonitor monitor;
    private final TurboFilter filter = new TurboFilter() {
        @Override
        public FilterReply decide(
                @Nullable Marker marker,
                Logger logger,
                Level level,
                @Nullable String message,
                @Nullable Object @Nullable [] arguments,
                @Nullable Throwable failure) {
            return level.isGreaterOrEqual(Level.WARN)
                            && level.isGreaterOrEqual(logger.getEffectiveLevel())
                            && (isFromOutage(failure)
                                    || (arguments != null
                                            && Arrays.stream(arguments).anyMatch(it -> isFromOutage(it))))
                    ? FilterReply.DENY
                    : FilterReply.NEUTRAL;
        }
    };

    OutageLogFilter(DatabaseMonitor monitor) {
        this.monitor = monitor;
    }

    /** Mail jobs log an exception's message instead of the exception, to mask addresses. */
    private boolean isFromOutage(@Nullable Object argument) {
        if (argument instanceof Throwable failure) {
            return (NestedExceptionUtils.getMostSpecificCause(failure) instanceof SQLException cause
                            && FailFastDataSource.DOWN.equals(cause.getMessage()))
                    || (isSqlFailure(failure) && !monitor.check());
        }
        return argument instanceof String text && text.endsWith(FailFastDataSource.DOWN) && monitor.isDown();
    }

    private static boolean isSqlFailure(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(SQLException.class::isInstance);
    }

    @Override
    public void start() {
        logging().addTurboFilter(filter);
    }

    @Override
    public void stop() {
        logging().getTurboFilterList().remove(filter);
    }

    @Override
    public boolean isRunning() {
        return logging().getTurboFilterList().contains(filter);
    }

    /** Starts before the web server and the jobs, and stops after them. */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    private static LoggerContext logging() {
        return (LoggerContext) LoggerFactory.getILoggerFactory();
    }
}
