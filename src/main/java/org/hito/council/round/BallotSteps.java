package org.hito.council.round;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.item.ItemSteps;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Asks a member who returns a milestone which steps the remark is about. The question is added to the deployed form, so that
 * votes on earlier forms and a chamber's copies have it too.
 */
@Component
public class BallotSteps {

    public static final String KEY = "steps";

    private final ItemSteps steps;
    private final RoundTable rounds;
    private final MessageSource messages;

    BallotSteps(ItemSteps steps, RoundTable rounds, MessageSource messages) {
        this.steps = steps;
        this.rounds = rounds;
        this.messages = messages;
    }

    /** The ballot shows the question only with a vote to return. */
    public FormSchema addToBallot(FormSchema ballot, Item item) {
        FormSchema form = add(ballot, item, item.secret() ? "council.steps.hint.secret" : "council.steps.hint");
        return form.field(KEY).isPresent() ? form.hiding(KEY, "=vote != \"RETURN\"") : form;
    }

    public FormSchema addToBallot(FormSchema ballot, UUID item) {
        return addToBallot(ballot, rounds.item(item).orElseThrow());
    }

    /** All hands for a return share the steps, as they share the reasons. */
    public FormSchema addToShowOfHands(FormSchema form, Item item) {
        return add(form, item, "council.steps.hint.recorded");
    }

    private FormSchema add(FormSchema form, Item item, String hint) {
        List<FormOption> options = steps.repeatable(item);
        // The key is reserved, because the answer is read as a list of steps.
        FormSchema others = form.field(KEY).isPresent() ? form.without(KEY) : form;
        return options.isEmpty()
                ? others
                : others.withChecklist(KEY, text("council.steps"), options).withHelp(KEY, text(hint));
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
