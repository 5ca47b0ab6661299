package org.hito.firms.overview;

import java.util.List;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedStatus;
import org.hito.firms.need.Needs;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.closure.OpenItemsAtClosure;
import org.hito.initiative.page.OverviewFollowUps;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Shows the number of unanswered needs on an initiative's overview, to users who may read them, and when the initiative
 * closes.
 */
@Component
@Order(1)
class OpenNeedsSummary implements OverviewFollowUps, OpenItemsAtClosure {

    private final Needs needs;
    private final InitiativeAccess access;
    private final MessageSource messages;

    OpenNeedsSummary(Needs needs, InitiativeAccess access, MessageSource messages) {
        this.needs = needs;
        this.access = access;
        this.messages = messages;
    }

    @Override
    public List<Line> linesFor(Initiative initiative) {
        Sight sight = access.sight(initiative);
        int open = sight == Sight.TEAM || sight == Sight.AUDIT
                ? open(initiative.id()).size()
                : 0;
        if (open == 0) {
            return List.of();
        }
        return List.of(new Line(
                text("business.needs.title"),
                text("business.needs.open", open),
                "/initiatives/" + initiative.id() + "/needs"));
    }

    @Override
    public List<OpenItem> openItems(UUID initiative) {
        List<Need> open = open(initiative);
        return open.isEmpty()
                ? List.of()
                : List.of(OpenItem.of(
                        open.stream().map(Need::id).toList(),
                        text("business.needs.title") + ": "
                                + OpenItem.list(open.stream().map(Need::what))));
    }

    private List<Need> open(UUID initiative) {
        return needs.of(initiative).stream()
                .filter(it -> it.standing() == NeedStatus.OPEN)
                .toList();
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
