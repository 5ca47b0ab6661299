package org.hito.council.session.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.session.ArrangeAgenda;
import org.hito.council.session.ArrangeAgenda.Wanted;
import org.hito.form.FieldError;
import org.hito.workflow.task.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads how an agenda is wanted, the same for page and interface. */
@Component
class AgendaActs {

    static final int LONGEST_PRESENTER = 120;
    static final int LONGEST_POINT = 480;
    private static final String ARRANGE = "arrange-agenda";

    private final FormSubmission submission;
    private final ArrangeAgenda arrange;

    AgendaActs(FormSubmission submission, ArrangeAgenda arrange) {
        this.submission = submission;
        this.arrange = arrange;
    }

    void arrange(UUID session, SentAgenda sent) {
        submission.act(ARRANGE, sent.others()).refuseIfInvalid();
        List<FieldError> errors = new ArrayList<>();
        List<Wanted> wanted = new ArrayList<>();
        for (SentAgenda.SentSlot point : Optional.ofNullable(sent.points()).orElse(List.of())) {
            String at = "points[" + wanted.size() + "].";
            if (point.number() == null) {
                errors.add(FieldError.of(at + "number", "required"));
            }
            wanted.add(new Wanted(
                    Optional.ofNullable(point.number()).orElse(0),
                    presenter(at, point.presenter(), errors),
                    minutes(at, point.minutes(), errors),
                    point.secret()));
        }
        submission.refuse(ARRANGE, errors);
        arrange.execute(session, wanted);
    }

    static @Nullable String presenter(String at, @Nullable String sent, List<FieldError> errors) {
        if (sent == null || sent.isBlank()) {
            return null;
        }
        if (sent.length() > LONGEST_PRESENTER) {
            errors.add(new FieldError(
                    at + "presenter", "maxLength", Map.of("limit", LONGEST_PRESENTER, "actual", sent.length())));
        }
        return sent.strip();
    }

    static @Nullable Integer minutes(String at, @Nullable Integer sent, List<FieldError> errors) {
        if (sent != null && sent < 1) {
            errors.add(new FieldError(at + "minutes", "min", Map.of("limit", 1)));
        } else if (sent != null && sent > LONGEST_POINT) {
            errors.add(new FieldError(at + "minutes", "max", Map.of("limit", LONGEST_POINT)));
        }
        return sent;
    }
}
