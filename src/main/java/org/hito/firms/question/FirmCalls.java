package org.hito.firms.question;

import java.util.Map;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;

/**
 * Starts and ends the BPMN process {@code firm-call}, which gives the team a task to phone a firm with a question. The
 * question's id is the business key.
 */
@Component
public class FirmCalls {

    public static final String PROCESS = "firm-call";

    private static final String ANSWERED = "business.firm-answered";

    private final Processes processes;

    FirmCalls(Processes processes) {
        this.processes = processes;
    }

    void begin(FirmQuestion it) {
        processes.start(
                PROCESS,
                it.id().toString(),
                Map.of(
                        "initiativeId",
                        it.initiative().toString(),
                        "about",
                        it.about().name()));
    }

    /** Ends the task to call. A question sent by mail has none. */
    void stop(FirmQuestion it) {
        if (!it.byMail()) {
            processes.sendMessage(ANSWERED, PROCESS, it.id().toString(), Map.of());
        }
    }
}
