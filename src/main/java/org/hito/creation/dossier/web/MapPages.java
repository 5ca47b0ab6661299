package org.hito.creation.dossier.web;

import java.util.List;
import org.hito.creation.dossier.ClusterMapView;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.initiative.ClusterMapLink;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.EnumParser;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The page for exploring the cluster map. Each view and each component has its own URL. */
@Controller
class MapPages {

    private final VisibleDossiers dossiers;
    private final List<ClusterMapLink> links;
    private final InitiativeFrames frames;

    MapPages(VisibleDossiers dossiers, List<ClusterMapLink> links, InitiativeFrames frames) {
        this.dossiers = dossiers;
        this.links = links;
        this.frames = frames;
    }

    @GetMapping("/initiatives/{id}/map")
    String map(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String view,
            @RequestParam(required = false) @Nullable Integer component,
            Model model) {
        Initiative initiative = dossiers.initiative(Ids.ofInitiative(id));
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("views", ClusterMapView.View.values());
        ClusterMapView.View wanted = EnumParser.ofNullable(ClusterMapView.View.values(), view);
        ClusterMapView.View shown = wanted == null ? ClusterMapView.View.AS_IS : wanted;
        model.addAttribute("view", shown);
        model.addAttribute(
                "links",
                links.stream().flatMap(it -> it.of(initiative.id()).stream()).toList());
        model.addAttribute("reading", dossiers.map(initiative, shown, component).orElse(null));
        return "creation/map";
    }
}
