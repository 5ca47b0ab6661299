package org.hito.creation.registration.web;

import org.hito.creation.registration.RegisterInitiativeStart;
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

/** The page on which a director registers an initiative. */
@Controller
@RequestMapping("/initiatives/new")
class RegistrationPages {

    private final RegisterInitiativeStart start;
    private final StartFormPage page;
    private final MessageSource messages;

    RegistrationPages(RegisterInitiativeStart start, StartFormPage page, MessageSource messages) {
        this.start = start;
        this.page = page;
        this.messages = messages;
    }

    @GetMapping
    String blank(Model model) {
        model.addAttribute("before", "creation/arrival-file :: existing");
        return page.blank(around(), start.handed(), model);
    }

    @PostMapping
    String register(NativeWebRequest request, Model model, RedirectAttributes flash) {
        return page.sent(around(), start.handed(), request, model, data -> {
            Initiative initiative = start.submitted(data, false);
            flash.addFlashAttribute("notice", "creation.register.done");
            return "redirect:/initiatives/" + initiative.id();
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
                "creation.register.title",
                "creation.register.lead",
                "creation.register.do",
                null,
                "/initiatives/new",
                true,
                new Around.Crumb("/initiatives", list),
                null);
    }
}
