package org.hito.admin.web;

import java.util.stream.Stream;
import org.hito.admin.SolvedAlarms;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;

/**
 * The page with all audit integrity alarms, open ones first. The start page shows the latest resolved ones until the user
 * dismisses them.
 */
@Controller
@RequestMapping("/audit/alarms")
class SolvedAlarmPages {

    private final SolvedAlarms alarms;

    SolvedAlarmPages(SolvedAlarms alarms) {
        this.alarms = alarms;
    }

    @GetMapping
    String all(Model model) {
        model.addAttribute(
                "alarms",
                Stream.concat(alarms.unresolved().stream(), alarms.all().stream())
                        .toList());
        model.addAttribute("records", alarms.ofRecords());
        return "admin/solved-alarms";
    }
}
