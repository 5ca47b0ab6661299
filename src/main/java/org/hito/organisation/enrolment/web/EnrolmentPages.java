package org.hito.organisation.enrolment.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrame;
import org.hito.initiative.InitiativeFrames;
import org.hito.organisation.enrolment.ApplyRegionChanges;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.EnrolmentStatus;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.organisation.enrolment.ListEnrolment;
import org.hito.organisation.enrolment.RegionChanges;
import org.hito.organisation.enrolment.RegionSetting;
import org.hito.organisation.enrolment.RequestEnrolment;
import org.hito.organisation.register.ChainLink;
import org.hito.platform.Ids;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Lists the firms that were proposed for an initiative. */
@Controller
class EnrolmentPages {

    private final Enrolments enrolments;
    private final EnrolmentViews views;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Commands commands;
    private final RegionChanges regionChanges;
    private final RegionSetting region;
    private final Lists lists;
    private final ListEnrolment listEnrolment;

    EnrolmentPages(
            Enrolments enrolments,
            EnrolmentViews views,
            InitiativeAccess access,
            InitiativeFrames frames,
            Commands commands,
            RegionChanges regionChanges,
            RegionSetting region,
            Lists lists,
            ListEnrolment listEnrolment) {
        this.enrolments = enrolments;
        this.views = views;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
        this.regionChanges = regionChanges;
        this.region = region;
        this.lists = lists;
        this.listEnrolment = listEnrolment;
    }

    @GetMapping("/initiatives/{id}/enrolments")
    String list(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<Enrolment> stored = enrolments.of(initiative);
        List<EnrolmentView> all = stored.stream().map(views::view).toList();
        model.addAttribute("municipalities", region.explaining(stored));
        Initiative visible = access.visible(initiative);
        InitiativeFrame shown = frames.of(visible);
        model.addAttribute("shown", shown);
        model.addAttribute("imports", listEnrolment.permission(visible).isGranted());
        model.addAttribute("proposes", shown.endedOn() == null && commands.permits(RequestEnrolment.class, visible));
        model.addAttribute(
                "regionChanges",
                commands.permits(ApplyRegionChanges.class, visible) ? regionChanges.of(initiative) : List.of());
        RecordList<EnrolmentView> list = lists.of("participants", all);
        list.text("firm", it -> it.firm().name())
                .searched()
                .link(it -> "/actors/" + it.firm().id())
                .note(EnrolmentView::why);
        list.label("chain-link", ChainLink.class, EnrolmentView::chainLink).filter();
        list.time("date", it -> it.requestedAt().toInstant())
                .heading("actor.enrolment.asked")
                .drawnBy("actor/enrolments :: requested");
        list.status("status", EnrolmentStatus.class, EnrolmentView::standing)
                .filter()
                .drawnBy("actor/enrolments :: standing");
        list.text("notes", EnrolmentView::grounds).exportOnly();
        list.empty("building", "actor.enrolment.none.title", "actor.enrolment.none.text")
                .addTo(model);
        return "actor/enrolments";
    }
}
