package org.hito.demo;

import java.time.LocalDate;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.firms.market.RecordMarketStep;
import org.hito.firms.need.AnswerNeed;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.firms.question.RecordOutcome;
import org.hito.form.FormOption;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Demo data: records how an initiative responded to some firms' needs, with what outcome, and how far some firms have
 * come in foreign markets.
 */
@Component
@Profile("demo")
class DemoNeeds {

    private static final int MONTHS = 3;
    private static final String SERVICE = "service";
    private static final String HELPED = "helped";

    private final Needs needs;
    private final FormCommands commands;

    DemoNeeds(Needs needs, FormCommands commands) {
        this.needs = needs;
        this.commands = commands;
    }

    /** @param data the form answers, with the service given by name */
    void answer(UUID initiative, String beginning, ObjectNode data, LocalDate day) {
        UUID need = need(initiative, beginning);
        if (data.has(SERVICE)) {
            String name = data.path(SERVICE).asString();
            data.put("askOn", day.plusMonths(MONTHS).toString());
            data.put(SERVICE, chosen(commands.form(AnswerNeed.class, need), SERVICE, name::equals));
        }
        commands.submit(AnswerNeed.class, need, data);
    }

    void outcome(UUID initiative, String beginning, ObjectNode data) {
        commands.submit(RecordOutcome.class, need(initiative, beginning), data);
    }

    /** @param data the form answers, with the source of help given by name, or NOTHING */
    void step(UUID initiative, ObjectNode data, LocalDate day) {
        String name = data.path(HELPED).asString();
        data.put("reachedOn", day.toString())
                .put(
                        HELPED,
                        chosen(commands.form(RecordMarketStep.class, initiative), HELPED, it -> it.endsWith(name)));
        commands.submit(RecordMarketStep.class, initiative, data);
    }

    private static String chosen(TaskForms.PreparedForm preparedForm, String field, Predicate<String> label) {
        return preparedForm.schema().field(field).stream()
                .flatMap(it -> it.options().stream())
                .filter(it -> label.test(it.label()) || label.test(it.value()))
                .map(FormOption::value)
                .findFirst()
                .orElseThrow();
    }

    UUID need(UUID initiative, String beginning) {
        return needs.of(initiative).stream()
                .filter(it -> it.what().startsWith(beginning))
                .map(Need::id)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No firm needs " + beginning));
    }
}
