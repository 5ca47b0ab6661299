package org.hito.firms.encounter.web;

import java.util.List;
import java.util.UUID;
import org.hito.firms.encounter.DoorList;
import org.hito.firms.encounter.Encounter;
import org.hito.firms.encounter.Encounters;
import org.hito.firms.encounter.Guest;
import org.hito.firms.encounter.web.SentMarks.SentMark;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.web.Assets;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** The list at the door: each mark is a form, which the script of the page keeps on the phone until there is network. */
@Controller
@RequestMapping("/encounters")
class DoorPages {

    private final Encounters encounters;
    private final DoorList door;
    private final DoorActs acts;
    private final InitiativeFrames frames;
    private final CommunityCalendar calendar;
    private final Assets assets;

    DoorPages(
            Encounters encounters,
            DoorList door,
            DoorActs acts,
            InitiativeFrames frames,
            CommunityCalendar calendar,
            Assets assets) {
        this.encounters = encounters;
        this.door = door;
        this.acts = acts;
        this.frames = frames;
        this.calendar = calendar;
        this.assets = assets;
    }

    @TodayOnly
    @GetMapping("/{id}/door")
    String list(@PathVariable String id, Model model) {
        Encounter it = encounters.get(DoorApi.of(id));
        List<Guest> guests = encounters.guests(it.id());
        model.addAttribute("it", it);
        model.addAttribute("initiative", frames.of(it.initiative()));
        model.addAttribute("guests", guests);
        model.addAttribute("came", guests.stream().filter(Guest::wasThere).count());
        model.addAttribute("marks", door.permission(it).isGranted());
        model.addAttribute(
                "from",
                encounters.begun(it).isGranted()
                        ? null
                        : calendar.startOf(it.firstDay()).toEpochMilli());
        return "business/door";
    }

    /** One mark, from a browser without script. */
    @PostMapping("/{id}/door")
    String mark(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String firm,
            @RequestParam(required = false) @Nullable String name,
            @RequestParam(defaultValue = "true") boolean came) {
        UUID encounter = DoorApi.of(id);
        acts.mark(encounter, new SentMarks(List.of(new SentMark(firm, name, came, null)), null));
        return "redirect:/encounters/" + encounter + "/door";
    }

    /** What a phone has kept; without marks it only asks for the list as it stands. */
    @PostMapping("/{id}/door/marks")
    @ResponseBody
    DoorApi.Guests marks(@PathVariable String id, @RequestBody SentMarks sent) {
        return new DoorApi.Guests(acts.mark(DoorApi.of(id), sent));
    }

    /** Keeps the page on the phone. It has to lie where the pages lie that it keeps. */
    @GetMapping("/door-worker.js")
    ResponseEntity<Resource> worker() {
        return ResponseEntity.ok()
                .contentType(MediaType.valueOf("text/javascript"))
                .cacheControl(CacheControl.noCache())
                .body(new ClassPathResource("static" + assets.path("door-worker.js")));
    }
}
