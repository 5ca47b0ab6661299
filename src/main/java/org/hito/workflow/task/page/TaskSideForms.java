package org.hito.workflow.task.page;

import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;
import org.hito.workflow.task.page.TaskPage.TaskDetails;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The comment and the buttons beside a task's form. A browser sends only one form at a time, so they belong to the task's form:
 * each of their buttons saves the draft, and every other button keeps the comment without posting it.
 */
public interface TaskSideForms {

    /** Their part of one request. */
    interface Side {

        /** Whether the pressed button is one of theirs. */
        boolean isPressed();

        /** Does what that button asks for. Returns the next page, or nothing if the comment is rejected. */
        Optional<String> press(HttpServletResponse response, Model model, RedirectAttributes flash);

        /** Takes an unsent comment along a redirect. If that leaves the task, the page of its comments comes first. */
        String keepComment(String view, Model model, RedirectAttributes flash);
    }

    /** Reads their part of a request. For the task's own form it leaves a request that saves the draft, without the comment's file. */
    Side take(
            TaskDetails task,
            MultiValueMap<String, String> typed,
            MultiValueMap<String, MultipartFile> files,
            Model model);
}
