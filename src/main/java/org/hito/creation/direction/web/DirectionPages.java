package org.hito.creation.direction.web;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.direction.DirectedInitiative;
import org.hito.creation.direction.Naming;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Shows the director and the team of an initiative. */
@Controller
@RequestMapping("/initiatives/{id}/direction")
class DirectionPages {

    private final Naming naming;
    private final DirectionViews views;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Team team;
    private final People people;

    DirectionPages(
            Naming naming,
            DirectionViews views,
            InitiativeAccess access,
            InitiativeFrames frames,
            Team team,
            People people) {
        this.naming = naming;
        this.views = views;
        this.access = access;
        this.frames = frames;
        this.team = team;
        this.people = people;
    }

    @GetMapping
    String direction(@PathVariable String id, Model model) {
        Initiative initiative = naming.visible(Ids.ofInitiative(id));
        model.addAttribute("shown", views.view(new DirectedInitiative(initiative)));
        if (access.seesMoreThanName(initiative)) {
            model.addAttribute("initiative", frames.of(initiative));
            model.addAttribute("staff", staff(initiative));
        }
        return "creation/direction";
    }

    record StaffMember(String name, TeamRole role) {}

    private List<StaffMember> staff(Initiative initiative) {
        List<Team.Member> members = team.of(initiative.id()).stream()
                .filter(member -> !initiative.directors().contains(member.person()))
                .toList();
        Map<UUID, PersonView> names =
                people.all(members.stream().map(Team.Member::person).toList());
        return members.stream()
                .flatMap(member -> Stream.ofNullable(names.get(member.person()))
                        .map(person -> new StaffMember(person.displayName(), member.role())))
                .toList();
    }
}
