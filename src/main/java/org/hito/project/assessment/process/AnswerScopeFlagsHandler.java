package org.hito.project.assessment.process;

import java.util.Map;
import org.hito.project.assessment.CheckScope;
import org.hito.project.assessment.ScopeFlags;
import org.hito.project.register.process.ProjectKey;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the task in which the director answers warnings that a project exceeds the initiative's remit. It prefills
 * the latest warnings and stores an answer to each.
 */
@Component
class AnswerScopeFlagsHandler implements FormHandler<AnswerScopeFlagsForm> {

    private final ScopeFlags flags;
    private final CheckScope checkScope;
    private final MessageSource messages;
    private final JsonMapper json;

    AnswerScopeFlagsHandler(ScopeFlags flags, CheckScope checkScope, MessageSource messages, JsonMapper json) {
        this.flags = flags;
        this.checkScope = checkScope;
        this.messages = messages;
        this.json = json;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("flags");
        flags.of(ProjectKey.of(task))
                .forEach(it -> rows.addObject()
                        .put("rule", String.valueOf(rows.size()))
                        .put("flag", messages.getMessage(it.key(), null, LocaleContextHolder.getLocale())));
        return FormPrefill.of(data);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AnswerScopeFlagsForm form) {
        checkScope.answer(
                ProjectKey.of(task),
                form.flags().stream().map(AnswerScopeFlagsForm.Row::answer).toList());
        return Map.of();
    }
}
