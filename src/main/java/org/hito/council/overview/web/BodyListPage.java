package org.hito.council.overview.web;

import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.council.body.AddBody;
import org.hito.council.body.Bodies;
import org.hito.council.body.BodyKind;
import org.hito.council.body.web.BodyView;
import org.hito.council.body.web.BodyViews;
import org.hito.initiative.list.InitiativeChoices;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Lists the councils and other bodies, with the form that adds one. */
@Controller
class BodyListPage {

    private final Bodies bodies;
    private final BodyViews views;
    private final InitiativeChoices choices;
    private final Commands commands;
    private final Lists lists;

    BodyListPage(Bodies bodies, BodyViews views, InitiativeChoices choices, Commands commands, Lists lists) {
        this.bodies = bodies;
        this.views = views;
        this.choices = choices;
        this.commands = commands;
        this.lists = lists;
    }

    /** @param called words by which the initiative of a new body is looked for, where there are many */
    @GetMapping("/bodies")
    String list(@RequestParam(required = false) @Nullable String called, Model model) {
        RecordList<BodyView> list =
                lists.of("councils", bodies.all().stream().map(views::of).toList());
        list.text("name", BodyView::name)
                .searched()
                .link(it -> "/bodies/" + it.id())
                .drawnBy("council/bodies :: notes");
        list.label("kind", BodyKind.class, BodyView::kind).filter();
        list.number("seats", it -> it.seats().size()).drawnBy("council/bodies :: seats");
        list.empty("users-group", "council.bodies.empty", "council.bodies.empty.text")
                .addTo(model);
        model.addAttribute("kinds", BodyKind.values());
        model.addAttribute("packs", views.packs());
        boolean keeper = commands.permits(AddBody.class, None.NONE);
        model.addAttribute("keeper", keeper);
        model.addAttribute("initiatives", keeper ? choices.of("true", query -> query, null, called) : null);
        return "council/bodies";
    }
}
