package org.hito.firms.abroad;

import java.util.List;
import org.hito.initiative.BesideOverview;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.RecordAccess;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Beside the overview of an initiative that operates, or did, stands how many firms sell abroad, for those who see its work. */
@Component
@Order(3)
class MarketsBeside implements BesideOverview {

    private final MarketStepTable table;
    private final InitiativeAccess access;
    private final MessageSource messages;

    MarketsBeside(MarketStepTable table, InitiativeAccess access, MessageSource messages) {
        this.table = table;
        this.access = access;
        this.messages = messages;
    }

    @Override
    public List<Line> beside(Initiative initiative) {
        if (!RecordAccess.allows(MarketStepRecords.TYPE, access.sight(initiative))) {
            return List.of();
        }
        long firms = Markets.standing(table.of(initiative.id())).stream()
                .filter(it -> it.stage() != MarketStage.NOT_YET)
                .map(it -> it.firm().id())
                .distinct()
                .count();
        boolean closed = initiative.status() == InitiativeStatus.CLOSED && firms > 0;
        if (initiative.status() != InitiativeStatus.OPERATING && !closed) {
            return List.of();
        }
        return List.of(new Line(
                text("business.abroad"),
                text("business.abroad.firms", firms),
                "/initiatives/" + initiative.id() + "/markets",
                false));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
