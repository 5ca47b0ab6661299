package org.hito.dashboard.next;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.item.ItemTitles;
import org.hito.council.session.agenda.NoticePeriod;
import org.hito.dashboard.next.Escalations.Escalation;
import org.hito.dashboard.next.Escalations.EscalationLevel;
import org.hito.dashboard.next.OpenItemFinder.OpenItem;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/**
 * Lists the stalled work (open, but with no workflow task) that was escalated to the current user, as pending actions with
 * start dates and deadlines.
 */
@Component
class EscalationPendingActions implements PendingActions {

    private final Escalations escalations;
    private final Bodies bodies;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;
    private final NoticePeriod noticePeriod;

    EscalationPendingActions(
            Escalations escalations,
            Bodies bodies,
            ItemTitles titles,
            CommunityCalendar calendar,
            NoticePeriod noticePeriod) {
        this.escalations = escalations;
        this.bodies = bodies;
        this.titles = titles;
        this.calendar = calendar;
        this.noticePeriod = noticePeriod;
    }

    @Override
    public List<PendingAction> mine() {
        Map<UUID, PendingAction> mine = new LinkedHashMap<>();
        escalations.mine().forEach(it -> mine.putIfAbsent(it.left().id(), line(it)));
        return List.copyOf(mine.values());
    }

    private PendingAction line(Escalation escalation) {
        OpenItem openItem = escalation.left();
        Map<String, String> args = new LinkedHashMap<>();
        args.put("since", calendar.dayOf(openItem.since()).toString());
        args.put("until", escalation.until() == null ? "" : escalation.until().toString());
        if (escalation.rung() == EscalationLevel.ADMINISTRATOR) {
            // Administrators see neither matters nor projects, but they can make sure that a person is responsible.
            args.put(
                    "title",
                    openItem.body() == null ? "" : bodies.get(openItem.body()).name());
            return new PendingAction(
                    "portfolio.left." + (openItem.body() == null ? "ADMINISTRATOR" : "ADMINISTRATOR.body"),
                    args,
                    openItem.body() == null ? "/initiatives" : "/bodies/" + openItem.body());
        }
        args.put("title", titles.say(openItem.title()));
        if (openItem.kind() == OpenItemFinder.Kind.MATTER && openItem.body() != null) {
            // The deadline is for convening. The session itself must respect the notice period.
            args.put(
                    "earliest",
                    noticePeriod.firstDay(bodies.get(openItem.body()).rule()).toString());
        }
        boolean late = escalation.until() != null && calendar.past(escalation.until());
        return new PendingAction(
                "portfolio.left." + escalation.rung() + (openItem.noQuorum() ? ".no-quorum" : "")
                        + (late ? ".late" : ""),
                args,
                path(openItem));
    }

    static String path(OpenItem openItem) {
        return switch (openItem.kind()) {
            case MATTER -> "/rounds/" + openItem.id();
            case CONDITION -> "/conditions/" + openItem.id();
            case PROJECT -> "/projects/" + openItem.id();
            case INITIATIVE, EXTERNAL -> "/initiatives/" + openItem.initiative();
        };
    }
}
