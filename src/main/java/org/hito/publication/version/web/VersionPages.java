package org.hito.publication.version.web;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.NotFound;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PreparePage;
import org.hito.publication.version.SubmitPage;
import org.hito.publication.version.Versions;
import org.hito.publication.version.WithdrawPage;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What an initiative tells the public: its versions, the form for another one, and each as everybody would read it. */
@Controller
@RequestMapping("/initiatives/{id}/publications")
class VersionPages {

    private final Versions versions;
    private final PreparePage prepare;
    private final SubmitPage submit;
    private final WithdrawPage withdraw;
    private final VersionActs acts;
    private final InitiativeFrames frames;
    private final StartFormPage page;
    private final People people;

    VersionPages(
            Versions versions,
            PreparePage prepare,
            SubmitPage submit,
            WithdrawPage withdraw,
            VersionActs acts,
            InitiativeFrames frames,
            StartFormPage page,
            People people) {
        this.versions = versions;
        this.prepare = prepare;
        this.submit = submit;
        this.withdraw = withdraw;
        this.acts = acts;
        this.frames = frames;
        this.page = page;
        this.people = people;
    }

    @GetMapping
    String all(@PathVariable String id, Model model) {
        Initiative initiative = versions.readable(Ids.ofInitiative(id));
        List<PageVersion> all = versions.of(initiative.id());
        Map<UUID, PersonView> named =
                people.all(all.stream().map(PageVersion::preparedBy).toList());
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("versions", all);
        model.addAttribute("people", named);
        model.addAttribute("prepared", prepare.permission(initiative).isGranted());
        return "publication/versions";
    }

    @GetMapping("/new")
    String blank(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(around(initiative), prepare.offered(initiative), model);
    }

    @PostMapping("/new")
    String prepare(@PathVariable String id, NativeWebRequest request, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative), prepare.handed(initiative), request, model, data -> {
            PageVersion made = prepare.submitted(initiative, data);
            return "redirect:/initiatives/" + id + "/publications/" + made.number();
        });
    }

    /** The page as everybody would read it, with what can be done about it above. */
    @GetMapping("/{number}")
    String version(@PathVariable String id, @PathVariable String number, Model model) {
        PageVersion it = versions.of(Ids.ofInitiative(id), number(number));
        model.addAttribute("version", it);
        model.addAttribute("acts", acts.open(it));
        model.addAttribute("spoken", "");
        return "publication/initiative";
    }

    @PostMapping("/{number}/submit")
    String submit(@PathVariable String id, @PathVariable String number, RedirectAttributes flash) {
        submit.execute(Ids.ofInitiative(id), number(number));
        flash.addFlashAttribute("notice", "publication.submitted");
        return "redirect:/initiatives/" + id + "/publications";
    }

    @PostMapping("/{number}/withdraw")
    String withdraw(@PathVariable String id, @PathVariable String number, RedirectAttributes flash) {
        withdraw.execute(Ids.ofInitiative(id), number(number));
        flash.addFlashAttribute("notice", "publication.withdrawn");
        return "redirect:/initiatives/" + id + "/publications";
    }

    static int number(String number) {
        try {
            return Integer.parseInt(number);
        } catch (NumberFormatException e) {
            throw new NotFound("problem.publication-not-found");
        }
    }

    private Around around(UUID id) {
        String path = "/initiatives/" + id + "/publications";
        return new Around(
                "publication.prepare",
                "publication.prepare.lead",
                "publication.prepare.do",
                null,
                path + "/new",
                false,
                new Around.Crumb(path, versions.readable(id).name()),
                null);
    }
}
