package org.hito.council.round.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Handles the task in which a seat casts its first ballot in an election or choice. */
@Component
public class ChooseAmongHandler implements FormHandler<ChooseAmongForm> {

    public static final String FORM = "choose-among";

    private final CastBallot castBallot;
    private final RoundList rounds;
    private final MessageSource texts;
    private final JsonMapper json;

    ChooseAmongHandler(CastBallot castBallot, RoundList rounds, MessageSource texts, JsonMapper json) {
        this.castBallot = castBallot;
        this.rounds = rounds;
        this.texts = texts;
        this.json = json;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return rounds.last(UUID.fromString(task.businessKey()))
                .map(Round::choice)
                .map(this::prefill)
                .orElse(FormPrefill.NONE);
    }

    /** The options by their numbers, and a blank vote, so that nobody casts one by leaving the form empty. */
    public FormPrefill prefill(ChoiceCount count) {
        Choice choice = count.choice();
        List<FormOption> options = new ArrayList<>();
        for (int number = 1; number <= choice.options().size(); number++) {
            if (!count.withdrawn().contains(number)) {
                options.add(new FormOption(
                        String.valueOf(number), choice.option(number).label(texts, LocaleContextHolder.getLocale())));
            }
        }
        options.add(new FormOption(
                ChooseAmongForm.BLANK,
                texts.getMessage("council.choice.blank", null, LocaleContextHolder.getLocale())));
        return new FormPrefill(json.createObjectNode().put("places", choice.places()), Map.of("options", options));
    }

    @Override
    public boolean secret(TaskFacts task) {
        return castBallot.isSecret(UUID.fromString(task.businessKey()));
    }

    @Override
    public List<FieldError> check(TaskFacts task, ChooseAmongForm form) {
        return check(form);
    }

    /** Checks that no more options are marked than there are places, and that a blank vote marks nothing else. */
    public List<FieldError> check(ChooseAmongForm form) {
        List<String> marked = form.marked();
        if (marked.contains(ChooseAmongForm.BLANK) && marked.size() > 1) {
            return List.of(new FieldError("chosen", "option", Map.of("kind", "blank")));
        }
        int places = form.places() == null ? 1 : form.places();
        return marked.size() > places
                ? List.of(new FieldError("chosen", "max", Map.of("kind", "chosen", "limit", places)))
                : List.of();
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ChooseAmongForm form) {
        castBallot.byTask(UUID.fromString(task.businessKey()), form.said());
        return Map.of();
    }
}
