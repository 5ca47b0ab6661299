package org.hito.firms.question;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;

/** Defines one kind of question to firms: its form, the context shown with it, and how the reply is stored. */
public interface FirmQuestionType {

    /**
     * A line of context for a question, in the reader's language.
     *
     * @param path the page on which the team finds the details, or null
     */
    record ContextLine(String title, String text, @Nullable String path) {}

    FirmQuestionKind kind();

    String form();

    /** Hides the fields whose values are already known when the firm answers by itself. */
    FormPrefill prefill(FirmQuestion question);

    default List<ContextLine> context(FirmQuestion question) {
        return List.of();
    }

    /** Returns a short label for the question's subject other than the firm, or null. */
    default @Nullable String subject(FirmQuestion question) {
        return null;
    }

    /** Returns the subjects of several questions by id, omitting those that have none. */
    default Map<UUID, String> subjects(List<FirmQuestion> questions) {
        Map<UUID, String> subjects = new HashMap<>();
        questions.forEach(it -> {
            String subject = subject(it);
            if (subject != null) {
                subjects.put(it.id(), subject);
            }
        });
        return subjects;
    }

    /** Whether the answer is already known from another source. */
    default boolean alreadyAnswered(FirmQuestion question) {
        return false;
    }

    /** Returns when the question expires. From then on its link no longer works, and any call must be made before. */
    default Optional<Instant> until(FirmQuestion question) {
        return Optional.empty();
    }

    /** Returns the deadline for the call, if it is earlier than usual. */
    default Optional<Instant> callBy(FirmQuestion question) {
        return until(question);
    }

    /** Whether the question can only be read and no longer answered. */
    default boolean readOnly(FirmQuestion question) {
        return false;
    }

    /** Stores the firm's answers, in the transaction that counts its reply. */
    void saveReply(FirmQuestion question, FirmReply reply);
}
