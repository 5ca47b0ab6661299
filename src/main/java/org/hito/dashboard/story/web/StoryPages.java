package org.hito.dashboard.story.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.dashboard.story.InitiativeStory;
import org.hito.initiative.page.InitiativeFrame;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseBody;

/** An initiative's story, as a page and through the REST API. */
@Controller
class StoryPages {

    @Schema(name = "StoryItem")
    record ItemJson(LocalDate day, String text, String url) {}

    @Schema(name = "Story")
    record StoryJson(List<ItemJson> items) {}

    private final InitiativeStory story;
    private final InitiativeFrames frames;
    private final CommunityCalendar calendar;

    StoryPages(InitiativeStory story, InitiativeFrames frames, CommunityCalendar calendar) {
        this.story = story;
        this.frames = frames;
        this.calendar = calendar;
    }

    @GetMapping("/initiatives/{id}/story")
    String page(@PathVariable String id, Model model) {
        InitiativeFrame frame = frames.of(Ids.ofInitiative(id));
        model.addAttribute("initiative", frame);
        model.addAttribute(
                "years",
                story.of(frame.id()).stream()
                        .collect(Collectors.groupingBy(
                                it -> calendar.dayOf(it.at()).getYear(), TreeMap::new, Collectors.toList())));
        return "dashboard/story";
    }

    @GetMapping("/api/initiatives/{id}/story")
    @ResponseBody
    @Operation(
            summary = "Read the story of an initiative, oldest first",
            description = "Each item is one of its main events, with the path of the page that shows its record.")
    StoryJson story(@PathVariable String id) {
        return new StoryJson(story.of(Ids.ofInitiative(id)).stream()
                .map(it -> new ItemJson(
                        calendar.dayOf(it.at()), (it.text() + " " + String.join(" ", it.details())).strip(), it.url()))
                .toList());
    }
}
