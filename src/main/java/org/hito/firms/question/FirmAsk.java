package org.hito.firms.question;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.workflow.task.FormPrefill;
import org.jspecify.annotations.Nullable;

/** One thing that firms are asked: by which form, what they should know before, and what becomes of what they say. */
public interface FirmAsk {

    /**
     * What a firm is asked about, in the reader's language.
     *
     * @param path of the page where the team reads more, or null
     */
    record Told(String title, String text, @Nullable String path) {}

    Asked about();

    String form();

    /** A firm that answers by itself is asked only what is not known. */
    FormPrefill prefill(FirmQuestion question);

    default List<Told> told(FirmQuestion question) {
        return List.of();
    }

    /** What else than the firm the question is about, in a word or two, or null. */
    default @Nullable String subject(FirmQuestion question) {
        return null;
    }

    /** The same of several questions, by their ids; those without one are left out. */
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

    /** Whether it is known from elsewhere. */
    default boolean known(FirmQuestion question) {
        return false;
    }

    /** When there is nothing to answer any more: the address opens nothing from then on, and somebody must have called before. */
    default Optional<Instant> until(FirmQuestion question) {
        return Optional.empty();
    }

    /** By when somebody should have called, where that is earlier than usual. */
    default Optional<Instant> callBy(FirmQuestion question) {
        return until(question);
    }

    /** Whether there is something to read and nothing to answer. */
    default boolean over(FirmQuestion question) {
        return false;
    }

    /** Stores the firm's answers, in the transaction that counts its reply. */
    void take(FirmQuestion question, FirmReply reply);
}
