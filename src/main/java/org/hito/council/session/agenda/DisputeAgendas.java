package org.hito.council.session.agenda;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Dispute;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.session.agenda.DefaultAgendas.AgendaTemplate;
import org.hito.council.session.agenda.NamedAgendas.NamedAgenda;
import org.hito.form.FormOption;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Proposes the strategic matter that brings a decision back to its council, because it depends on disputed votes. */
@Component
public class DisputeAgendas {

    private static final int TITLE = 150;

    private final RoundList rounds;
    private final ItemTitles titles;
    private final MessageSource texts;

    DisputeAgendas(RoundList rounds, ItemTitles titles, MessageSource texts) {
        this.rounds = rounds;
        this.titles = titles;
        this.texts = texts;
    }

    /** The agenda has the id of the round. */
    Optional<NamedAgenda> find(UUID round) {
        return rounds.all(List.of(round)).stream().findFirst().flatMap(this::agenda);
    }

    /**
     * A disputed decision that a new matter can ratify.
     *
     * @param matter the decision's title
     * @param proposedTitle the title that is proposed for the new matter
     */
    public record Disputed(UUID round, String matter, String proposedTitle) {

        public FormOption option() {
            return new FormOption(round.toString(), matter);
        }
    }

    /** The caller checks access. */
    public List<Disputed> of(UUID body) {
        return rounds.withObjections(body).stream()
                .flatMap(round -> agenda(round).stream()
                        .map(it ->
                                new Disputed(round.id(), titles.say(round.item().title()), it.name())))
                .toList();
    }

    private Optional<NamedAgenda> agenda(Round round) {
        return Dispute.of(round).filter(Dispute::decisive).map(it -> agenda(round, it));
    }

    private NamedAgenda agenda(Round round, Dispute dispute) {
        String matter = titles.say(round.item().title());
        String title = message(
                "council.dispute.matter.title", matter.length() > TITLE ? matter.substring(0, TITLE) + "…" : matter);
        String why = dispute.sentence().in(texts, LocaleContextHolder.getLocale());
        ArrayNode points = JsonNodeFactory.instance.arrayNode();
        points.addObject()
                .put("ratifies", round.id().toString())
                .put("title", title)
                .put("text", message("council.dispute.matter.text", matter, why));
        return new NamedAgenda(round.id(), round.item().body(), title, new AgendaTemplate(points, false));
    }

    private String message(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
