package org.hito.publication.network.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.platform.AfterRequest;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.hito.publication.network.AddCommunity;
import org.hito.publication.network.CommunitySnapshot;
import org.hito.publication.network.Neighbour;
import org.hito.publication.network.Neighbours;
import org.hito.publication.open.OwnCommunity;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page that compares communities side by side. Administrators also manage their addresses there. */
@Controller
@RequestMapping("/communities")
class NetworkPages {

    private static final String PAGE = "redirect:/communities";

    private final Neighbours neighbours;
    private final OwnCommunity own;
    private final MessageSource texts;
    private final Commands commands;

    NetworkPages(Neighbours neighbours, OwnCommunity own, MessageSource texts, Commands commands) {
        this.neighbours = neighbours;
        this.own = own;
        this.texts = texts;
        this.commands = commands;
    }

    /** @param from the other community, null for this one */
    record Line(@Nullable Neighbour from, @Nullable CommunitySnapshot told) {}

    @GetMapping
    String show(Model model) {
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(null, CommunitySnapshot.of(own.now())));
        neighbours.all().forEach(it -> lines.add(new Line(it, it.told())));
        List<CommunitySnapshot> snapshots = lines.stream()
                .flatMap(it -> Optional.ofNullable(it.told()).stream())
                .toList();
        model.addAttribute("lines", lines);
        model.addAttribute("mostFirms", most(snapshots, it -> it.totals().firms()));
        model.addAttribute("mostProjects", most(snapshots, it -> it.totals().projects()));
        model.addAttribute("names", commands.permits(AddCommunity.class, None.NONE));
        return "publication/communities";
    }

    /** Returns the value of the longest bar. It is at least 1, because the bars are scaled by it. */
    private static int most(List<CommunitySnapshot> snapshots, ToIntFunction<CommunitySnapshot> figure) {
        return Math.max(1, snapshots.stream().mapToInt(figure).max().orElse(1));
    }

    /** If the address is rejected, the form keeps the entered text. */
    @PostMapping
    String name(
            @RequestParam(required = false) @Nullable String address,
            Locale language,
            Model model,
            HttpServletResponse response,
            RedirectAttributes flash) {
        try {
            Neighbour added =
                    commands.run(AddCommunity.class, Target.NONE, new AddCommunity.AddCommunityRequest(address));
            boolean silent = added.told() == null;
            flash.addFlashAttribute("notice", silent ? "publication.network.silent" : "publication.network.named");
            flash.addFlashAttribute("noticeTone", silent ? "warm" : "good");
            return PAGE;
        } catch (BadInput | StateConflict refused) {
            AfterRequest.rememberRejection(refused);
            response.setStatus(refused.status().value());
            model.addAttribute("typed", address);
            model.addAttribute("wrong", texts.getMessage(refused.messageKey(), refused.args(), language));
            return show(model);
        }
    }
}
