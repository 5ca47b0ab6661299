package org.hito.workflow.external;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of external tasks.
 *
 * @param timeout how long an external task may wait for a worker before it becomes an incident
 */
@ConfigurationProperties("hito.external-tasks")
public record ExternalTaskSettings(@DefaultValue("1h") Duration timeout) {

    public ExternalTaskSettings {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("hito.external-tasks.timeout must be positive, such as 30m or 1d");
        }
    }
}
