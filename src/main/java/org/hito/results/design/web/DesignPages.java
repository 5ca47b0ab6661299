package org.hito.results.design.web;

import java.util.Arrays;
import java.util.List;
import org.hito.command.Commands;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.results.design.DesignEvaluation;
import org.hito.results.design.EvaluationDesign;
import org.hito.results.design.EvaluationDesignPart;
import org.hito.results.design.EvaluationDesigns;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.Indicators;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Shows the evaluation design beside the indicators that measure it. */
@Controller
@RequestMapping("/initiatives/{id}/results/design")
class DesignPages {

    private final EvaluationDesigns designs;
    private final Indicators indicators;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final People people;
    private final Commands commands;

    DesignPages(
            EvaluationDesigns designs,
            Indicators indicators,
            InitiativeAccess access,
            InitiativeFrames frames,
            People people,
            Commands commands) {
        this.designs = designs;
        this.indicators = indicators;
        this.access = access;
        this.frames = frames;
        this.people = people;
        this.commands = commands;
    }

    /** The design for the initiative or for the cluster, with the indicators that measure it. */
    record Side(IndicatorSubject subject, EvaluationDesignPart part, List<Indicator> indicators) {

        static Side of(IndicatorSubject subject, EvaluationDesign design, List<Indicator> known) {
            return new Side(
                    subject,
                    design.of(subject),
                    known.stream().filter(it -> it.subject() == subject).toList());
        }

        /** Whether an indicator exists at the result level that the design aims for. */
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
        model.addAttribute("records", commands.permits(DesignEvaluation.class, initiative));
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
}
