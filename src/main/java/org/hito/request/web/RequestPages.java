package org.hito.request.web;

import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.history.LiveDiagram;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.platform.list.SqlSource;
import org.hito.platform.text.Excerpts;
import org.hito.request.Request;
import org.hito.request.RequestProgress;
import org.hito.request.RequestStatus;
import org.hito.request.RequestTypes;
import org.hito.request.RequestViews;
import org.hito.request.RequestViews.RequestSummary;
import org.hito.request.Requests;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/**
 * The pages for requests (runs of chamber-defined processes): an initiative's list, a single request, and the document
 * submitted to the council.
 */
@Controller
class RequestPages {

    /** In characters. The request's page has them whole. */
    private static final int LISTED_REASONS = 300;

    private final Requests requests;
    private final RequestTypes types;
    private final RequestViews views;
    private final RequestProgress progress;
    private final InitiativeFrames frames;
    private final Initiatives initiatives;
    private final TeamAccess team;
    private final Lists lists;
    private final LiveDiagram diagrams;
    private final MessageSource messages;

    RequestPages(
            Requests requests,
            RequestTypes types,
            RequestViews views,
            RequestProgress progress,
            InitiativeFrames frames,
            Initiatives initiatives,
            TeamAccess team,
            Lists lists,
            LiveDiagram diagrams,
            MessageSource messages) {
        this.requests = requests;
        this.types = types;
        this.views = views;
        this.progress = progress;
        this.frames = frames;
        this.initiatives = initiatives;
        this.team = team;
        this.lists = lists;
        this.diagrams = diagrams;
        this.messages = messages;
    }

    @GetMapping("/initiatives/{id}/requests")
    String ofInitiative(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        list(requests.of(initiative)).addTo(model);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("types", types.mineIn(initiative));
        model.addAttribute("blockedTypes", types.blockedIn(initiative));
        return "request/list";
    }

    @GetMapping("/audit/requests")
    String all(Model model) {
        RecordList<RequestSummary> list = list(requests.all());
        list.text("initiative", RequestSummary::initiativeName)
                .sql("(SELECT i.name FROM initiative_view i WHERE i.id = r.initiative)")
                .searched();
        list.addTo(model);
        model.addAttribute("lead", "requests.amount.about");
        return "fragments/list-page";
    }

    private String withStatus(DecidedCondition condition) {
        String status = messages.getMessage("status." + condition.status(), null, LocaleContextHolder.getLocale());
        return condition.text() + " (" + status + ")";
    }

    private RecordList<RequestSummary> list(SqlSource<Request> source) {
        RecordList<RequestSummary> list = lists.of("requests", source.with(views::summaries));
        Column<RequestSummary> subject = list.text("request-subject", RequestSummary::subject)
                .sql("subject")
                .searched()
                .link(it -> "/requests/" + it.id());
        list.text("reference", RequestSummary::reference)
                .sql("reference")
                .searched()
                .below(subject);
        list.text("request-type", RequestSummary::name).sql("name").searched().below(subject);
        list.text("requester", RequestSummary::requesterName);
        list.time("date", RequestSummary::startedAt).sql("started_at").filter();
        Column<RequestSummary> status = list.status("status", RequestStatus.class, RequestSummary::status)
                .sql("status")
                .filter();
        list.text("outcome", RequestSummary::outcomeText).below(status);
        list.text("disputed-votes", RequestSummary::dispute, DisputeView::text)
                .below(status)
                .lateIf(it -> it.dispute() != null);
        list.text(
                        "request-conditions",
                        it -> it.conditions().stream().map(this::withStatus).collect(Collectors.joining("; ")))
                .below(subject);
        list.text("request-reasons", it -> Excerpts.within(String.join("; ", it.reasons()), LISTED_REASONS))
                .below(subject);
        list.text(
                        "correction-unseen",
                        it -> it.correctionUnseenBy().isEmpty()
                                ? null
                                : new DefaultMessageSourceResolvable(
                                        new String[] {"requests.unseen.short"},
                                        new Object[] {String.join(", ", it.correctionUnseenBy())}))
                .below(status)
                .lateIf(it -> !it.correctionUnseenBy().isEmpty());
        Column<RequestSummary> holders = list.text("holders", it -> String.join(", ", it.holders()));
        list.text("overdue", it -> it.overdue() ? ListExport.text("requests.overdue") : null)
                .below(holders)
                .lateIf(RequestSummary::overdue);
        Column<RequestSummary> amount = list.money("amount", RequestSummary::amount, RequestSummary::currency);
        list.text("currency", RequestSummary::currency).exportOnly();
        list.text("amount-label", RequestSummary::amountLabel).below(amount);
        return list.empty("requests.none");
    }

    @GetMapping("/requests/{id}")
    String one(@PathVariable String id, Model model) {
        Request request = requests.visible(id);
        model.addAttribute("it", views.view(request));
        if (requests.follows(request)) {
            model.addAttribute("progress", progress.of(request));
            model.addAttribute("diagram", diagrams.show(RequestDiagramPages.lifecycle(request), null));
        }
        model.addAttribute(
                "initiativeName", initiatives.get(request.initiative()).name());
        model.addAttribute("listed", team.readsConfidential(request.initiative()));
        return "request/request";
    }

    @GetMapping("/requests/{id}/papers/{number}")
    String paper(@PathVariable String id, @PathVariable String number, Model model) {
        Request request = requests.visible(id);
        model.addAttribute("steps", views.paper(request, number));
        model.addAttribute("it", request);
        return "request/paper";
    }
}
