package org.hito.results.design.web;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.results.design.DesignEvaluation;
import org.hito.results.design.DesignedPart;
import org.hito.results.design.EvaluationDesign;
import org.hito.results.design.EvaluationDesigns;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.Indicators;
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

/** What is evaluated, beside the indicators that measure it, and the form by which it is said. */
@Controller
@RequestMapping("/initiatives/{id}/results/design")
class DesignPages {

    private final EvaluationDesigns designs;
    private final DesignEvaluation design;
    private final Indicators indicators;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final TeamAccess team;
    private final People people;
    private final StartFormPage page;

    DesignPages(
            EvaluationDesigns designs,
            DesignEvaluation design,
            Indicators indicators,
            InitiativeAccess access,
            InitiativeFrames frames,
            TeamAccess team,
            People people,
            StartFormPage page) {
        this.designs = designs;
        this.design = design;
        this.indicators = indicators;
        this.access = access;
        this.frames = frames;
        this.team = team;
        this.people = people;
        this.page = page;
    }

    /** One of the two evaluations, beside what measures it. */
    record Side(IndicatorSubject subject, DesignedPart part, List<Indicator> indicators) {

        static Side of(IndicatorSubject subject, EvaluationDesign design, List<Indicator> known) {
            return new Side(
                    subject,
                    design.of(subject),
                    known.stream().filter(it -> it.subject() == subject).toList());
        }

        /** The level up to which it is to go has an indicator. */
        public boolean reaches() {
            return indicators.stream().anyMatch(it -> it.level() == part.level());
        }
    }

    @GetMapping
    String design(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        List<EvaluationDesign> versions = designs.versions(initiative.id());
        List<Indicator> known = indicators.of(initiative.id());
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", team.records(initiative));
        model.addAttribute("versions", versions);
        model.addAttribute(
                "sides",
                versions.stream()
                        .limit(1)
                        .flatMap(
                                last -> Arrays.stream(IndicatorSubject.values()).map(it -> Side.of(it, last, known)))
                        .toList());
        model.addAttribute(
                "people",
                people.all(versions.stream().map(EvaluationDesign::person).toList()));
        return "results/design";
    }

    @GetMapping("/change")
    String asItStands(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(around(initiative), design.handed(initiative), model);
    }

    @PostMapping("/change")
    String change(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative), design.handed(initiative), request, model, data -> {
            design.submitted(initiative, data);
            flash.addFlashAttribute("notice", "results.design.saved");
            return "redirect:" + path(initiative);
        });
    }

    private Around around(UUID id) {
        Initiative initiative = access.visible(id);
        return new Around(
                "results.design.title",
                null,
                "results.design.do",
                initiative.name(),
                path(id) + "/change",
                false,
                new Around.Crumb(path(id), initiative.name()),
                id);
    }

    private static String path(UUID initiative) {
        return "/initiatives/" + initiative + "/results/design";
    }
}
