package org.hito.organisation.enrolment.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrame;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.organisation.contact.NewsSubscribers;
import org.hito.organisation.enrolment.BulkEnrolment;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.organisation.enrolment.RequestEnrolment;
import org.hito.organisation.register.KindGroup;
import org.hito.organisation.register.ParticipantCount;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.Ids;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.ListView;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.VisibleRows;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Lists the organisations that take part in an initiative, together with the firms that were proposed for it. */
@Controller
class ParticipantPages {

    /** The firms and other organisations that take part, the open applications, and the remaining rows. */
    record Counts(long firms, long others, long pending, long outside) {

        static Counts of(List<RegisteredParticipant> register, List<ParticipantRow> rows) {
            ParticipantCount count = ParticipantCount.of(register);
            long firms = count.in(KindGroup.FIRMS);
            long others = count.total() - firms;
            long pending = rows.stream()
                    .filter(it -> it.status() == ParticipantStatus.REQUESTED)
                    .count();
            return new Counts(firms, others, pending, rows.size() - firms - others - pending);
        }
    }

    private final ParticipantRegister register;
    private final NewsSubscribers subscribers;
    private final Enrolments enrolments;
    private final EnrolmentViews views;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Commands commands;
    private final Lists lists;
    private final BulkEnrolment bulkEnrolment;
    private final ParticipantRegionSection region;

    ParticipantPages(
            ParticipantRegister register,
            NewsSubscribers subscribers,
            Enrolments enrolments,
            EnrolmentViews views,
            InitiativeAccess access,
            InitiativeFrames frames,
            Commands commands,
            Lists lists,
            BulkEnrolment bulkEnrolment,
            ParticipantRegionSection region) {
        this.register = register;
        this.subscribers = subscribers;
        this.enrolments = enrolments;
        this.views = views;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
        this.lists = lists;
        this.bulkEnrolment = bulkEnrolment;
        this.region = region;
    }

    @GetMapping("/initiatives/{id}/actors")
    String participants(@PathVariable String id, @RequestParam(defaultValue = "false") boolean anchor, Model model) {
        return show(ParticipantList.ORGANISATIONS, load(id, model), anchor, model);
    }

    /** The export has a row for each proposal, including a firm's earlier ones. */
    @GetMapping("/initiatives/{id}/enrolments")
    String enrolments(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean anchor,
            Model model,
            HttpServletRequest request) {
        List<ParticipantRow> rows = load(id, model);
        if (ListExport.isRequested(request)) {
            rows = rows.stream().flatMap(ParticipantRow::byEnrolment).toList();
        }
        return show(ParticipantList.ENROLMENTS, rows, anchor, model);
    }

    private String show(ParticipantList view, List<ParticipantRow> rows, boolean anchorsOnly, Model model) {
        Map<UUID, String> municipalities = register.municipalities(
                rows.stream().map(ParticipantRow::organisation).toList());
        ListView<ParticipantRow> list = view.of(
                        lists,
                        rows.stream().filter(it -> !anchorsOnly || it.anchor()).toList(),
                        municipalities)
                .filter(PageFilter.checkbox("anchor", "participants.anchors-only"))
                .addTo(model);
        VisibleRows.add(list.rows().stream()
                .flatMap(it -> it.item().enrolments().stream())
                .map(EnrolmentView::id));
        return "organisation/participants";
    }

    /** Returns the rows, and adds the rest of the page to the model. */
    private List<ParticipantRow> load(String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        List<RegisteredParticipant> registered = register.seenWith(access.sight(initiative), initiative.id());
        List<Enrolment> proposals = enrolments.of(initiative.id());
        InitiativeFrame frame = frames.of(initiative);
        model.addAttribute("initiative", frame);
        region.addTo(model, initiative, proposals);
        model.addAttribute("mayImport", bulkEnrolment.permission(initiative).isGranted());
        model.addAttribute(
                "mayPropose", frame.endedOn() == null && commands.permits(RequestEnrolment.class, initiative));
        model.addAttribute(
                "mayExportContacts", subscribers.permission(initiative).isGranted());
        List<ParticipantRow> rows = ParticipantRow.merge(
                registered, proposals.stream().map(views::view).toList());
        model.addAttribute("counts", Counts.of(registered, rows));
        return rows;
    }
}
