package org.hito.council.election.web;

import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.election.process.AskToChooseStart;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.platform.Ids;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The form by which a body is asked to choose, as a page. It works without script. */
@Controller
@RequestMapping("/bodies/{id}/choices/new")
class ElectionPages {

    private final AskToChooseStart ask;
    private final Bodies bodies;
    private final RoundList rounds;
    private final RoundAccess access;
    private final StartFormPage page;

    ElectionPages(AskToChooseStart ask, Bodies bodies, RoundList rounds, RoundAccess access, StartFormPage page) {
        this.ask = ask;
        this.bodies = bodies;
        this.rounds = rounds;
        this.access = access;
        this.page = page;
    }

    @GetMapping
    String form(@PathVariable String id, Model model) {
        UUID body = Ids.of(id);
        return page.blank(around(body), ask.handed(body), model);
    }

    /** The fields again, after an answer on which others depend. */
    @PostMapping("/fields")
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        UUID body = Ids.of(id);
        return page.fields(around(body), ask.handed(body), params, model);
    }

    /** To the vote where it has begun and whoever asks may open it, else to the body. */
    @PostMapping
    String sent(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID body = Ids.of(id);
        return page.sent(around(body), ask.handed(body), request, model, data -> {
            UUID item = ask.submitted(body, data);
            return rounds.last(item)
                    .map(round -> {
                        flash.addFlashAttribute("notice", "council.choice.opened");
                        return "redirect:" + (access.sees(round) ? "/rounds/" + round.id() : "/bodies/" + body);
                    })
                    .orElseGet(() -> {
                        flash.addFlashAttribute("notice", "council.choice.waits");
                        return "redirect:/bodies/" + body;
                    });
        });
    }

    private Around around(UUID body) {
        String name = bodies.get(body).name();
        String path = "/bodies/" + body;
        return new Around(
                "council.choice.ask",
                "council.choice.ask.lead",
                "council.choice.ask.do",
                name,
                path + "/choices/new",
                true,
                new Around.Crumb(path, name),
                null);
    }
}
