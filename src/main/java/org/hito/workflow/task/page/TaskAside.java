package org.hito.workflow.task.page;

import java.util.List;
import java.util.Optional;
import org.hito.workflow.task.TaskFacts;
import org.jspecify.annotations.Nullable;

/** Extra content that a module shows beside a task, such as remarks from earlier rounds or the dossier so far. */
public interface TaskAside {

    /**
     * @param title in the reader's language
     * @param open whether it is unfolded at first
     */
    record Section(String title, boolean open, List<Line> lines) {}

    /** @param path the link target, or null */
    record Line(
            String text, @Nullable String note, @Nullable String path) {}

    /**
     * What a module shows above a task's form, in place of a read-only field that says the same as text.
     *
     * @param template has a fragment {@code briefing} with the content as its parameter
     */
    record Briefing(String template, Object content, String replacedField) {}

    List<Section> sectionsFor(TaskFacts task);

    default Optional<Briefing> briefing(TaskFacts task) {
        return Optional.empty();
    }

    /** What the user needs to do the task, such as the number to call. The page shows it above the form. */
    default List<Line> essentials(TaskFacts task) {
        return List.of();
    }

    /** A team comment that one button records while the task stays open, such as "No answer yet". */
    default Optional<String> quickComment(TaskFacts task) {
        return Optional.empty();
    }

    /** Replaces the model's documentation of the task where that does not fit the case, in the user's language. */
    default Optional<String> instructions(TaskFacts task) {
        return Optional.empty();
    }

    /** What the user should know before completing the task, in the user's language. */
    default List<String> warnings(TaskFacts task) {
        return List.of();
    }

    /** Why the task cannot be completed yet, in the user's language. The page shows it in place of the button. */
    default Optional<String> obstacle(TaskFacts task) {
        return Optional.empty();
    }

    /** Returns a page of the module that is better for doing the task, because it shows the form together with what to read. */
    default Optional<String> alternativePage(TaskFacts task) {
        return Optional.empty();
    }
}
