package org.hito.dashboard.next;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.item.ItemTitles;
import org.hito.council.session.NoticePeriod;
import org.hito.dashboard.next.Charges.Charge;
import org.hito.dashboard.next.Charges.Rung;
import org.hito.dashboard.next.OpenWithoutTask.Left;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.AwaitedAct;
import org.hito.workflow.task.AwaitedActs;
import org.springframework.stereotype.Component;

/**
 * Lists the open items without a task that are assigned to the current user as pending actions, with their start dates and
 * deadlines.
 */
@Component
class LeftOpen implements AwaitedActs {

    private final Charges charges;
    private final Bodies bodies;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;
    private final NoticePeriod notice;

    LeftOpen(Charges charges, Bodies bodies, ItemTitles titles, CommunityCalendar calendar, NoticePeriod notice) {
        this.charges = charges;
        this.bodies = bodies;
        this.titles = titles;
        this.calendar = calendar;
        this.notice = notice;
    }

    @Override
    public List<AwaitedAct> mine() {
        Map<UUID, AwaitedAct> mine = new LinkedHashMap<>();
        charges.mine().forEach(it -> mine.putIfAbsent(it.left().id(), line(it)));
        return List.copyOf(mine.values());
    }

    private AwaitedAct line(Charge charge) {
        Left left = charge.left();
        Map<String, String> args = new LinkedHashMap<>();
        args.put("since", calendar.dayOf(left.since()).toString());
        args.put("until", charge.until() == null ? "" : charge.until().toString());
        if (charge.rung() == Rung.ADMINISTRATOR) {
            // Administrators see neither matters nor projects, but they can make sure that a person is responsible.
            args.put("title", left.body() == null ? "" : bodies.get(left.body()).name());
            return new AwaitedAct(
                    "portfolio.left." + (left.body() == null ? "ADMINISTRATOR" : "ADMINISTRATOR.body"),
                    args,
                    left.body() == null ? "/initiatives" : "/bodies/" + left.body());
        }
        args.put("title", titles.say(left.title()));
        if (left.kind() == OpenWithoutTask.Kind.MATTER && left.body() != null) {
            // The deadline is for convening. The session itself must respect the notice period.
            args.put("earliest", notice.firstDay(bodies.get(left.body()).rule()).toString());
        }
        boolean late = charge.until() != null && calendar.past(charge.until());
        return new AwaitedAct(
                "portfolio.left." + charge.rung() + (left.noQuorum() ? ".no-quorum" : "") + (late ? ".late" : ""),
                args,
                path(left));
    }

    static String path(Left left) {
        return switch (left.kind()) {
            case MATTER -> "/rounds/" + left.id();
            case CONDITION -> "/conditions/" + left.id();
            case PROJECT -> "/projects/" + left.id();
            case INITIATIVE, EXTERNAL -> "/initiatives/" + left.initiative();
        };
    }
}
