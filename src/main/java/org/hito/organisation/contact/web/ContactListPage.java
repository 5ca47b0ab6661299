package org.hito.organisation.contact.web;

import java.util.stream.Collectors;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.organisation.contact.ContactPurpose;
import org.hito.organisation.contact.TeamContacts;
import org.hito.organisation.contact.TeamContacts.TeamContact;
import org.hito.platform.Ids;
import org.hito.platform.colombia.PhoneNumbers;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.hito.platform.past.TodayOnly;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Lists and exports the contacts of an initiative's team. */
@Controller
class ContactListPage {

    private final TeamContacts contacts;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Lists lists;

    ContactListPage(TeamContacts contacts, InitiativeAccess access, InitiativeFrames frames, Lists lists) {
        this.contacts = contacts;
        this.access = access;
        this.frames = frames;
        this.lists = lists;
    }

    @TodayOnly
    @GetMapping("/initiatives/{id}/contacts")
    String list(
            @PathVariable String id, @RequestParam(required = false) @Nullable ContactPurpose purpose, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        RecordList<TeamContact> list = lists.of("contacts", contacts.source(initiative, purpose));
        Column<TeamContact> name =
                list.text("name", TeamContact::name).sql("name").searched();
        list.text("job-title", TeamContact::position)
                .sql("r.position")
                .searched()
                .below(name);
        list.text("organisation", TeamContact::firm).sql("firm").searched().link(it -> "/actors/" + it.organisation());
        list.text("email", TeamContact::mail).sql("mail").searched();
        list.text("phone", TeamContact::phone)
                .sql("phone")
                .link(ContactListPage::phoneLink)
                .searched()
                .unsorted();
        list.text("consented-purposes", this::purposes).unsorted();
        list.buttons("organisation/contact-list :: correct");
        list.filter(PageFilter.select(
                        "purpose", "export.column.consented-purposes", ContactPurpose.values(), "ContactPurpose"))
                .ids(TeamContact::id)
                .empty("users", "actor.contacts.none", "actor.contacts.lead")
                .addTo(model);
        model.addAttribute("initiative", frames.of(initiative));
        return "organisation/contact-list";
    }

    private String purposes(TeamContact contact) {
        return contact.purposes().stream()
                .map(it -> lists.text(ListExport.text("actor.contact.purpose." + it)))
                .collect(Collectors.joining(", "));
    }

    /** A cell has one link. The organisation's page has one for each of several numbers. */
    private static @Nullable String phoneLink(TeamContact contact) {
        return PhoneNumbers.all(contact.phone()).size() > 1
                ? "/actors/" + contact.organisation()
                : PhoneNumbers.link(contact.phone());
    }
}
