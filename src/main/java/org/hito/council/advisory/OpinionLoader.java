package org.hito.council.advisory;

import java.util.List;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.item.ItemTitles;
import org.hito.platform.Ids;
import org.springframework.stereotype.Component;

/** Loads the consultation that a command's route names. */
@Component
@LocksInitiative(OpinionTable.INITIATIVE)
class OpinionLoader implements SubjectLoader<OpinionContext> {

    private final Consultations consultations;
    private final ItemTitles titles;

    OpinionLoader(Consultations consultations, ItemTitles titles) {
        this.consultations = consultations;
        this.titles = titles;
    }

    @Override
    public OpinionContext find(Target target) {
        return context(visible(target));
    }

    private OpinionRequest visible(Target target) {
        return consultations.visible(Ids.of(target.text("id")));
    }

    private OpinionContext context(OpinionRequest request) {
        return new OpinionContext(request, consultations.viewer(List.of(request)));
    }

    @Override
    public String title(OpinionContext context) {
        return titles.say(context.request().title());
    }

    @Override
    public String page(OpinionContext context) {
        return "/opinions/" + context.request().id();
    }
}
