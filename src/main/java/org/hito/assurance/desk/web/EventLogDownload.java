package org.hito.assurance.desk.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;

/** The event log of everything, for auditors who read pages. */
@Controller
class EventLogDownload {

    private final EventLogApi log;

    EventLogDownload(EventLogApi log) {
        this.log = log;
    }

    @GetMapping("/audit/events.ocel.json")
    void all(HttpServletResponse response) throws IOException {
        log.events(null, null, null, response);
    }
}
