package org.hito.operation.continuity.web;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.operation.continuity.Backing;
import org.hito.operation.continuity.Backing.Kind;
import org.hito.operation.continuity.PrepareEnds;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads what is said of an end, the same for page and interface. */
@Component
class BackingActs {

    private static final int LONGEST_NAME = 200;
    private static final int LONGEST_PREPARATION = 2_000;

    private final PrepareEnds ends;
    private final FormSubmission submission;
    private final CommunityCalendar calendar;

    BackingActs(PrepareEnds ends, FormSubmission submission, CommunityCalendar calendar) {
        this.ends = ends;
        this.submission = submission;
        this.calendar = calendar;
    }

    Backing add(UUID initiative, SentBacking sent) {
        ends.permission(initiative).require();
        Act act = submission.act("add-backing", sent.others());
        Kind kind = kind(sent.kind());
        act.between(Set.of("kind"), () -> kind == null ? List.of(FieldError.of("kind", "required")) : List.of());
        String name = act.words("name", sent.name(), LONGEST_NAME);
        LocalDate day = act.day("ends", sent.ends(), calendar);
        act.refuseIfInvalid();
        return ends.add(initiative, kind == null ? Kind.POLICY : kind, name, day);
    }

    private static @Nullable Kind kind(@Nullable String told) {
        return Arrays.stream(Kind.values())
                .filter(it -> it.name().equals(told))
                .findFirst()
                .orElse(null);
    }

    Backing prepare(UUID initiative, UUID backing, SentPreparation sent) {
        ends.open(initiative, backing);
        Act act = submission.act("prepare-end", sent.others());
        String how = act.words("prepared", sent.prepared(), LONGEST_PREPARATION);
        act.refuseIfInvalid();
        return ends.prepare(initiative, backing, how);
    }
}
