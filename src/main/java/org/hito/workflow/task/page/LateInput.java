package org.hito.workflow.task.page;

import java.util.List;
import java.util.Map;
import org.hito.form.FormValue;
import org.hito.form.HtmlFormDecoder;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.form.TypedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/** Gives a user back what they wrote in a task that somebody else has claimed or completed meanwhile. */
@Component
public class LateInput {

    /**
     * @param input the parameters that send the answers again
     * @param correction the page that takes them as a correction, or null
     */
    public record View(
            List<FormValue> answers,
            Map<String, List<String>> input,
            @Nullable String correction) {}

    private final MyTasks myTasks;
    private final TaskForms forms;
    private final TaskBrowserForm browser;
    private final ObjectProvider<TaskCorrections> corrections;

    LateInput(MyTasks myTasks, TaskForms forms, TaskBrowserForm browser, ObjectProvider<TaskCorrections> corrections) {
        this.myTasks = myTasks;
        this.forms = forms;
        this.browser = browser;
        this.corrections = corrections;
    }

    @Transactional(readOnly = true)
    public View of(String id, MultiValueMap<String, String> typed) {
        TaskRow row = myTasks.load(id).row();
        PreparedForm form = forms.withoutData(row);
        if (forms.secret(row) || TypedForm.of(form, typed).draftInput().isUntouched()) {
            return new View(List.of(), Map.of(), null);
        }
        MultiValueMap<String, String> input = new LinkedMultiValueMap<>(typed);
        input.remove(HtmlFormDecoder.ACTION);
        String correction = row.state() == TaskRow.State.DONE
                ? corrections.stream()
                        .flatMap(it -> it.page(row.facts()).stream())
                        .findFirst()
                        .orElse(null)
                : null;
        return new View(browser.values(form, TypedForm.of(form, typed).data(), row.initiative()), input, correction);
    }
}
