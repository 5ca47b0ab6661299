package org.hito.workflow.task.command;

import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.hito.command.Confirmation;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.node.ObjectNode;

/** Runs a form's command, and commits it only when the user has confirmed every warning and question. */
@Component
class CommandFormRunner {

    private static final String WARNED = "_warned";

    private final TaskBrowserForm browser;
    private final StartDrafts drafts;
    private final StartFormView view;
    private final TransactionTemplate transaction;

    CommandFormRunner(
            TaskBrowserForm browser, StartDrafts drafts, StartFormView view, TransactionTemplate transaction) {
        this.browser = browser;
        this.drafts = drafts;
        this.view = view;
        this.transaction = transaction;
    }

    /**
     * Returns the next view. The draft is deleted in the command's transaction.
     *
     * @param question message key of the confirmation that the user has yet to give, or null
     */
    String run(CommandFormRequest sent, @Nullable String question, Function<ObjectNode, String> act, Model model) {
        CommandFormLayout layout = sent.layout();
        PreparedForm form = sent.form();
        MultiValueMap<String, String> typed = sent.typed();
        ObjectNode data = browser.decode(form.schema(), typed, form.initial());
        // The ordinary submit button does not confirm warnings.
        List<String> confirmed = "anyway".equals(sent.action()) ? typed.getOrDefault(WARNED, List.of()) : List.of();
        BooleanSupplier asks = () -> StartFormView.doubts().anyMatch(it -> !confirmed.contains(it.text()));
        String next = Objects.requireNonNull(transaction.execute(status -> {
            String destination = act.apply(data);
            if (asks.getAsBoolean() || question != null) {
                // Run the command first and roll back, so that the user is never asked to confirm something that would
                // then be rejected.
                status.setRollbackOnly();
            } else {
                drafts.drop(form);
            }
            return destination;
        }));
        if (asks.getAsBoolean()) {
            return view.edited(layout, form, typed, List.of(), model);
        }
        if (question == null) {
            return next;
        }
        model.addAttribute("confirmedAnswers", browser.values(form, data, layout.initiative()));
        return new Confirmation(question, layout.about(), layout.path(), layout.path(), typed).show(model);
    }
}
