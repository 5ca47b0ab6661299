package org.hito.organisation.merge.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.form.FormInvalid;
import org.hito.initiative.Initiatives;
import org.hito.organisation.enrolment.MergeEnrolments;
import org.hito.organisation.merge.DuplicateOrganisationFinder;
import org.hito.organisation.merge.MergeField;
import org.hito.organisation.merge.MergeOrganisations;
import org.hito.organisation.merge.MergeRequest;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.AfterRequest;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The pages that list possible duplicate organisations, and compare and merge two of them. */
@Controller
@RequestMapping("/actors")
class MergePages {

    private static final String FROM_OTHER = "other";

    private final DuplicateOrganisationFinder duplicateOrganisationFinder;
    private final Organisations organisations;
    private final MergeEnrolments enrolments;
    private final Initiatives initiatives;
    private final Commands commands;

    MergePages(
            DuplicateOrganisationFinder duplicateOrganisationFinder,
            Organisations organisations,
            MergeEnrolments enrolments,
            Initiatives initiatives,
            Commands commands) {
        this.duplicateOrganisationFinder = duplicateOrganisationFinder;
        this.organisations = organisations;
        this.enrolments = enrolments;
        this.initiatives = initiatives;
        this.commands = commands;
    }

    @TodayOnly
    @GetMapping("/duplicates")
    String duplicates(Model model) {
        DuplicateOrganisationFinder.Progress progress = duplicateOrganisationFinder.compareSome();
        model.addAttribute("progress", progress);
        model.addAttribute("pairs", progress.waiting() > 0 ? List.of() : duplicateOrganisationFinder.pairs());
        return "organisation/duplicates";
    }

    /** @param with the organisation that would be merged away */
    @TodayOnly
    @GetMapping("/{id}/merge")
    String compare(@PathVariable String id, @RequestParam(defaultValue = "") String with, Model model) {
        return compare(id, with, new LinkedMultiValueMap<>(), model);
    }

    @PostMapping("/{id}/merge")
    String merge(
            @PathVariable String id,
            @RequestParam MultiValueMap<String, String> typed,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        String other = String.valueOf(typed.getFirst("with"));
        List<String> taken = Arrays.stream(MergeField.values())
                .map(MergeField::key)
                .filter(it -> FROM_OTHER.equals(typed.getFirst("from-" + it)))
                .toList();
        try {
            commands.run(
                    MergeOrganisations.class,
                    Target.of(Ids.of(id, "problem.actor-not-found")),
                    new MergeRequest(other, taken, typed.getFirst("primary"), typed.getFirst("grounds"), Map.of()));
            flash.addFlashAttribute("notice", "actor.merge.done");
            return "redirect:/actors/" + find(id).id();
        } catch (FormInvalid invalid) {
            response.setStatus(invalid.status().value());
            model.addAttribute("wrong", invalid.errors().get(0).message());
            return compare(id, other, typed, model);
        } catch (StateConflict refused) {
            AfterRequest.rememberRejection(refused);
            response.setStatus(refused.status().value());
            model.addAttribute("refused", refused);
            return compare(id, other, typed, model);
        }
    }

    /** @param typed the input to show again after a rejection */
    private String compare(String id, String with, MultiValueMap<String, String> typed, Model model) {
        organisations.requireEditor();
        Organisation one = find(id);
        Organisation other = find(with);
        model.addAttribute("one", one);
        model.addAttribute("other", other);
        model.addAttribute("typed", typed.toSingleValueMap());
        model.addAttribute(
                "differing",
                Arrays.stream(MergeField.values())
                        .filter(it -> it.differs(one, other))
                        .toList());
        model.addAttribute("oneInitiatives", organisations.initiatives(one));
        model.addAttribute("otherInitiatives", organisations.initiatives(other));
        model.addAttribute("identities", initiatives.all(enrolments.identities(one.id(), other.id())));
        return "organisation/merge";
    }

    private Organisation find(String id) {
        return organisations.get(Ids.of(id, "problem.actor-not-found"));
    }
}
