package org.hito.workflow.task.web;

import org.hito.platform.colombia.ActivityClasses;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Serves the autocomplete suggestions for economic activity fields. The list is public. */
@Controller
class ActivitySuggestionPages {

    private static final int SHOWN = 12;

    /** @param q words of the name, or the beginning of the code */
    @GetMapping("/activities/names")
    String names(@RequestParam(defaultValue = "") String q, Model model) {
        model.addAttribute("found", ActivityClasses.search(q, SHOWN));
        return "form/activities";
    }
}
