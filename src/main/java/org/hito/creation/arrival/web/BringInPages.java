package org.hito.creation.arrival.web;

import org.hito.creation.arrival.BringInInitiativeStart;
import org.hito.creation.arrival.KnownNames;
import org.hito.initiative.Initiative;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page on which a director brings in an initiative that lives already. */
@Controller
@RequestMapping("/initiatives/brought-in")
class BringInPages {

    private final BringInInitiativeStart start;
    private final KnownNames known;
    private final StartFormPage page;
    private final MessageSource messages;

    BringInPages(BringInInitiativeStart start, KnownNames known, StartFormPage page, MessageSource messages) {
        this.start = start;
        this.known = known;
        this.page = page;
        this.messages = messages;
    }

    @GetMapping
    String blank(Model model) {
        model.addAttribute("before", "creation/arrival-file :: offer");
        return page.blank(around(), start.handed(), model);
    }

    @PostMapping
    String bringIn(NativeWebRequest request, Model model, RedirectAttributes flash) {
        return page.sent(around(), start.handed(), request, model, data -> {
            Initiative initiative = start.submitted(data);
            flash.addFlashAttribute("notice", "creation.arrival.done");
            return "redirect:/initiatives/" + initiative.id() + "/arrival";
        });
    }

    /** The fields again, after an answer on which others depend. */
    @PostMapping("/fields")
    String fields(@RequestParam MultiValueMap<String, String> params, Model model) {
        return page.fields(around(), start.handed(), params, model);
    }

    private Around around() {
        String list = messages.getMessage("initiative.list.title", null, LocaleContextHolder.getLocale());
        return new Around(
                        "creation.arrival.bring",
                        "creation.arrival.bring.lead",
                        "creation.arrival.bring.do",
                        null,
                        "/initiatives/brought-in",
                        true,
                        new Around.Crumb("/initiatives", list),
                        null)
                .warning(known::warnings);
    }
}
