package org.hito.assurance.search.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.platform.download.ExpensiveExport;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;

/** Lets auditors download the complete OCEL event log from a page. */
@Controller
class EventLogDownload {

    private final EventLogApi log;

    EventLogDownload(EventLogApi log) {
        this.log = log;
    }

    @GetMapping("/audit/events.ocel.json")
    @ExpensiveExport
    void all(HttpServletResponse response) throws IOException {
        log.events(null, null, null, response);
    }
}
