package org.hito.creation.importing;

import java.util.List;
import org.hito.initiative.Initiative;
import org.hito.initiative.page.OverviewFollowUps;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Shows on the overview that the council has not confirmed an imported initiative. */
@Component
@Order(0)
class UnconfirmedImportBanner implements OverviewFollowUps {

    private final InitiativeImportTable importTable;
    private final MessageSource texts;

    UnconfirmedImportBanner(InitiativeImportTable importTable, MessageSource texts) {
        this.importTable = importTable;
        this.texts = texts;
    }

    @Override
    public List<Line> linesFor(Initiative initiative) {
        return importTable.of(initiative.id()).stream()
                .filter(it -> it.confirmation() != InitiativeImport.Confirmation.CONFIRMED)
                .map(it -> new Line(
                        text("creation.arrival.title"),
                        text("Confirmation." + it.confirmation()),
                        "/initiatives/" + initiative.id() + "/arrival"))
                .toList();
    }

    private String text(String key) {
        return texts.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
