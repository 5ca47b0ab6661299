package org.hito.council.round.ballot;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.RoundTable;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Asks a member who returns a milestone which steps the remark is about. The question is added to the deployed form, so that
 * votes on earlier forms and a chamber's copies have it too.
 */
@Component
public class BallotSteps {

    public static final String KEY = "steps";

    private final MatterHandlers matters;
    private final RoundTable rounds;
    private final MessageSource messages;

    BallotSteps(MatterHandlers matters, RoundTable rounds, MessageSource messages) {
        this.matters = matters;
        this.rounds = rounds;
        this.messages = messages;
    }

    /** The ballot shows the question only with a vote to return. */
    public FormSchema addToBallot(FormSchema ballot, Item item) {
        FormSchema form = add(ballot, item, item.secret() ? "council.steps.hint.secret" : "council.steps.hint");
        return ballot.field(KEY).isEmpty() && form.field(KEY).isPresent()
                ? form.hiding(KEY, "=vote != \"RETURN\"")
                : form;
    }

    public FormSchema addToBallot(FormSchema ballot, UUID item) {
        return addToBallot(ballot, rounds.item(item).orElseThrow());
    }

    /** Adds the question beside the shared reasons, and to each row with a vote to return. */
    public FormSchema addToShowOfHands(FormSchema hands, Item item) {
        FormSchema form = add(hands, item, "council.steps.hint.recorded");
        return hands.field(KEY).isEmpty() ? form.withCopyInRows(KEY, "hands", "=vote != \"RETURN\"") : form;
    }

    /** A chamber's own question may have the same key, and then any type of answer. */
    public static List<String> named(@Nullable JsonNode answer) {
        return answer == null || !answer.isArray()
                ? List.of()
                : answer.valueStream()
                        .filter(JsonNode::isString)
                        .map(JsonNode::stringValue)
                        .toList();
    }

    /** A form that has its own question with the key stays as it is. */
    private FormSchema add(FormSchema form, Item item, String hint) {
        List<FormOption> options =
                form.field(KEY).isPresent() ? List.of() : matters.of(item).repeatableSteps(item);
        return options.isEmpty()
                ? form
                : form.withChecklist(KEY, text("council.steps"), options).withHelp(KEY, text(hint));
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
