package org.hito.creation.step;

import java.util.List;
import java.util.UUID;
import org.hito.creation.dossier.Dossiers;
import org.hito.form.FormSchema;
import org.hito.form.SeatPlaceholders;
import org.hito.initiative.Phase;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Lets the team leave advisory seats open, in any version of the form that designs an initiative's organisation. */
@Component
public class OpenSeatsForm {

    private static final String NOTE = "Field_AdvisoryNote";

    private final Dossiers dossiers;
    private final MessageSource messages;
    private final SeatPlaceholders placeholders;

    OpenSeatsForm(Dossiers dossiers, MessageSource messages) {
        this.dossiers = dossiers;
        this.messages = messages;
        this.placeholders = new SeatPlaceholders(messages);
    }

    /** The form without required answers in its seats. A note that asks the user to type placeholders is replaced. */
    public FormSchema allowingOpenSeats(FormSchema form) {
        if (form.field(SeatPlaceholders.LIST).isEmpty()) {
            return form;
        }
        FormSchema open = form.withHelp(SeatPlaceholders.LIST, text("open-seat.help"));
        for (String key : List.of("firm", "holder", "position")) {
            open = open.allowingEmpty(SeatPlaceholders.LIST + "." + key);
        }
        return form.field(NOTE).filter(it -> placeholders.isQuotedIn(it.text())).isPresent()
                ? open.withText(NOTE, text("seats-note"))
                : open;
    }

    /** Returns the submitted answers as they are stored. Without the list, all seats are open. */
    public ObjectNode completed(UUID initiative, FormSchema form, ObjectNode sent) {
        SeatAnswers answers = new SeatAnswers(placeholders);
        boolean leftOut = !sent.hasNonNull(SeatPlaceholders.LIST)
                && form.field(SeatPlaceholders.LIST)
                        .filter(it -> it.hide().isEmpty())
                        .isPresent();
        JsonNode given = leftOut ? answers.forForm(MissingNode.getInstance()) : sent.get(SeatPlaceholders.LIST);
        if (!(given instanceof ArrayNode seats) || seats.size() > SeatPlaceholders.SEATS) {
            return sent;
        }
        JsonNode stored = dossiers.newest(initiative, Phase.STRUCTURING, SeatPlaceholders.FORM)
                .map(it -> it.data().path(SeatPlaceholders.LIST))
                .orElse(MissingNode.getInstance());
        return sent.deepCopy().set(SeatPlaceholders.LIST, answers.forStorage(seats, stored));
    }

    private String text(String key) {
        return messages.getMessage("creation.organisation." + key, null, LocaleContextHolder.getLocale());
    }
}
