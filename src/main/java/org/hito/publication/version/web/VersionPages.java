package org.hito.publication.version.web;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PageVersions;
import org.hito.publication.version.PreparePublicPage;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Lists the versions of an initiative's public page, and previews each. */
@Controller
@RequestMapping("/initiatives/{id}/publications")
class VersionPages {

    private final PageVersions pageVersions;
    private final InitiativeFrames frames;
    private final People people;
    private final Commands commands;

    VersionPages(PageVersions pageVersions, InitiativeFrames frames, People people, Commands commands) {
        this.pageVersions = pageVersions;
        this.frames = frames;
        this.people = people;
        this.commands = commands;
    }

    @GetMapping
    String all(@PathVariable String id, Model model) {
        Initiative initiative = pageVersions.readable(Ids.ofInitiative(id));
        List<PageVersion> all = pageVersions.of(initiative.id());
        Map<UUID, PersonView> named =
                people.all(all.stream().map(PageVersion::preparedBy).toList());
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("versions", all);
        model.addAttribute("people", named);
        model.addAttribute("prepared", commands.permits(PreparePublicPage.class, initiative));
        return "publication/versions";
    }

    /** Previews the public page, with the available commands above it. */
    @GetMapping("/{number}")
    String version(@PathVariable String id, @PathVariable String number, Model model) {
        PageVersion it = pageVersions.of(Ids.ofInitiative(id), number(number));
        model.addAttribute("version", it);
        model.addAttribute("acts", commands.may(it));
        model.addAttribute("spoken", "");
        return "publication/initiative";
    }

    static int number(String number) {
        try {
            return Integer.parseInt(number);
        } catch (NumberFormatException e) {
            throw new NotFound("problem.publication-not-found");
        }
    }
}
