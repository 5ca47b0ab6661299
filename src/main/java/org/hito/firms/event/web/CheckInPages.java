package org.hito.firms.event.web;

import java.util.List;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.firms.event.CheckInGuests;
import org.hito.firms.event.CheckInRequest;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.Guest;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.layout.Assets;
import org.hito.platform.past.TodayOnly;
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
import org.springframework.web.bind.annotation.ResponseBody;

/**
 * The check-in page of a firm event. Each check-in is a form, which the page's script stores on the phone while it is
 * offline.
 */
@Controller
@RequestMapping("/encounters")
class CheckInPages {

    private final FirmEvents firmEvents;
    private final InitiativeFrames frames;
    private final CommunityCalendar calendar;
    private final Assets assets;
    private final Commands commands;

    CheckInPages(
            FirmEvents firmEvents,
            InitiativeFrames frames,
            CommunityCalendar calendar,
            Assets assets,
            Commands commands) {
        this.firmEvents = firmEvents;
        this.frames = frames;
        this.calendar = calendar;
        this.assets = assets;
        this.commands = commands;
    }

    @TodayOnly
    @GetMapping("/{id}/door")
    String list(@PathVariable String id, Model model) {
        FirmEvent it = firmEvents.get(CheckInApi.of(id));
        List<Guest> guests = firmEvents.guests(it.id());
        model.addAttribute("it", it);
        model.addAttribute("initiative", frames.of(it.initiative()));
        model.addAttribute("guests", guests);
        model.addAttribute("came", guests.stream().filter(Guest::wasThere).count());
        model.addAttribute("marks", commands.permits(CheckInGuests.class, it));
        model.addAttribute(
                "from",
                firmEvents.begun(it).isGranted()
                        ? null
                        : calendar.startOf(it.firstDay()).toEpochMilli());
        return "firms/door";
    }

    /** Receives the marks that a phone stored offline, as JSON within the browser session. */
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/encounters/{id}/guests")
    @PostMapping("/{id}/door/marks")
    @ResponseBody
    CheckInGuests.Guests marks(@PathVariable String id, @RequestBody CheckInRequest sent) {
        return commands.run(CheckInGuests.class, Target.of(CheckInApi.of(id)), sent);
    }

    /**
     * Serves the service worker that caches the page for offline use. It must be served under the same path as the pages
     * that it controls.
     */
    @GetMapping("/door-worker.js")
    ResponseEntity<Resource> worker() {
        return ResponseEntity.ok()
                .contentType(MediaType.valueOf("text/javascript"))
                .cacheControl(CacheControl.noCache())
                .body(new ClassPathResource("static" + assets.path("door-worker.js")));
    }
}
