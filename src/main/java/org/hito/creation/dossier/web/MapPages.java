package org.hito.creation.dossier.web;

import java.util.List;
import org.hito.creation.dossier.DossierView;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.creation.map.ClusterMap;
import org.hito.creation.map.ClusterMapView;
import org.hito.creation.map.MapDrawings;
import org.hito.creation.map.MapFocus;
import org.hito.creation.map.MapState;
import org.hito.initiative.Initiative;
import org.hito.initiative.page.ClusterMapLink;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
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
    private final MapDrawings drawings;
    private final MapDownloads downloads;

    MapPages(
            VisibleDossiers dossiers,
            List<ClusterMapLink> links,
            InitiativeFrames frames,
            MapDrawings drawings,
            MapDownloads downloads) {
        this.dossiers = dossiers;
        this.links = links;
        this.frames = frames;
        this.drawings = drawings;
        this.downloads = downloads;
    }

    @GetMapping("/initiatives/{id}/map")
    String map(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String view,
            @RequestParam(required = false) @Nullable Integer component,
            Model model) {
        Initiative initiative = dossiers.initiative(Ids.ofInitiative(id));
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("views", MapState.values());
        MapState shown = MapDownloads.state(view);
        model.addAttribute("view", shown);
        model.addAttribute(
                "links",
                links.stream().flatMap(it -> it.of(initiative.id()).stream()).toList());
        dossiers.map(initiative).ifPresent(step -> addMap(model, initiative, step, shown, component));
        return "creation/map";
    }

    @GetMapping("/initiatives/{id}/map.svg")
    ResponseEntity<byte[]> svg(@PathVariable String id, @RequestParam(required = false) @Nullable String view) {
        return downloads.svg(id, view);
    }

    @GetMapping("/initiatives/{id}/map.png")
    ResponseEntity<byte[]> png(@PathVariable String id, @RequestParam(required = false) @Nullable String view) {
        return downloads.png(id, view);
    }

    private void addMap(
            Model model, Initiative initiative, DossierView.Section step, MapState state, @Nullable Integer component) {
        ClusterMap map = ClusterMap.of(step.data());
        if (map == null) {
            return;
        }
        ClusterMapView reading = ClusterMapView.of(map, step.values(), component);
        MapFocus focus = new MapFocus(
                reading.chosen() == null ? null : component,
                number -> "/initiatives/" + initiative.id() + "/map?view=" + state + "&component=" + number + "#map");
        model.addAttribute("reading", reading);
        model.addAttribute("drawn", drawings.of(step.data(), state, focus).orElseThrow());
    }
}
