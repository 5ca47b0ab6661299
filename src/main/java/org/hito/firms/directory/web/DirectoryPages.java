package org.hito.firms.directory.web;

import org.hito.command.Commands;
import org.hito.firms.directory.AddListing;
import org.hito.firms.directory.FirmAccountDirectory;
import org.hito.firms.directory.Listing;
import org.hito.firms.directory.Listings;
import org.hito.firms.directory.PublishOwnListing;
import org.hito.firms.directory.WithdrawListing;
import org.hito.identity.OpenToFirms;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.VisibleRows;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows an initiative's business directory (what its firms offer and seek) to the team and to participating firms. */
@Controller
class DirectoryPages {

    private final Listings listings;
    private final FirmAccountDirectory firmAccountDirectory;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Commands commands;

    DirectoryPages(
            Listings listings,
            FirmAccountDirectory firmAccountDirectory,
            InitiativeAccess access,
            InitiativeFrames frames,
            Commands commands) {
        this.listings = listings;
        this.firmAccountDirectory = firmAccountDirectory;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
    }

    @GetMapping("/initiatives/{id}/directory")
    String forTeam(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        PageOf<Listing> found = listings.search(initiative.id(), q, after, PageLimit.DEFAULT);
        model.addAttribute("listings", found);
        VisibleRows.add(found.items().stream().map(Listing::id));
        model.addAttribute("q", q);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("mayPublish", commands.permits(AddListing.class, initiative));
        model.addAttribute(
                "mayWithdraw",
                !found.items().isEmpty()
                        && commands.permits(WithdrawListing.class, found.items().get(0)));
        return "firms/directory";
    }

    /** Today only, because an earlier date would show withdrawn listings. */
    @OpenToFirms
    @TodayOnly
    @GetMapping("/firm/initiatives/{id}/directory")
    String forFirm(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        FirmAccountDirectory.Participant reader = firmAccountDirectory.participant(id);
        model.addAttribute("listings", firmAccountDirectory.search(reader, q, after, PageLimit.DEFAULT));
        model.addAttribute("q", q);
        model.addAttribute("own", reader);
        model.addAttribute("mayPublish", commands.permits(PublishOwnListing.class, reader));
        return "firms/directory-own";
    }
}
