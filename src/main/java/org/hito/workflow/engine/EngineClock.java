package org.hito.workflow.engine;

import java.util.Date;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.hito.platform.MovableClock;
import org.hito.platform.SystemTime;
import org.springframework.stereotype.Component;

/** Synchronises the engine's JVM-wide clock with the application's clock. */
@Component
class EngineClock {

    EngineClock(MovableClock clock) {
        clock.addListener(moment -> {
            if (moment == null) {
                ClockUtil.offset(SystemTime.shift().toMillis());
            } else {
                ClockUtil.setCurrentTime(Date.from(moment));
            }
        });
    }
}
