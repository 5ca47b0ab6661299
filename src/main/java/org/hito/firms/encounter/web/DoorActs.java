package org.hito.firms.encounter.web;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.encounter.DoorList;
import org.hito.firms.encounter.DoorList.Mark;
import org.hito.firms.encounter.Guest;
import org.hito.firms.encounter.web.SentMarks.SentMark;
import org.hito.platform.Ids;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.springframework.stereotype.Component;

/** Reads what was seen at the door, the same for page and interface. */
@Component
class DoorActs {

    private static final int LONGEST_NAME = 200;

    /** Nobody keeps marks on a phone for longer; what is older was seen then. */
    private static final Duration OLDEST = Duration.ofDays(60);

    private final DoorList door;
    private final FormSubmission submission;

    DoorActs(DoorList door, FormSubmission submission) {
        this.door = door;
        this.submission = submission;
    }

    List<Guest> mark(UUID encounter, SentMarks sent) {
        Act act = submission.act("mark-guests", sent.others());
        List<Mark> marks = new ArrayList<>();
        List<SentMark> all = Objects.requireNonNullElse(sent.marks(), List.of());
        for (int i = 0; i < all.size(); i++) {
            SentMark it = all.get(i);
            long ago = Math.max(0, Objects.requireNonNullElse(it.ago(), 0L));
            UUID firm = it.firm() == null ? null : Ids.of(it.firm(), "problem.no-guest");
            marks.add(new Mark(
                    firm,
                    firm == null ? act.words("marks[" + i + "].name", it.name(), LONGEST_NAME) : null,
                    !Boolean.FALSE.equals(it.came()),
                    Duration.ofSeconds(Math.min(ago, OLDEST.toSeconds()))));
        }
        act.refuseIfInvalid();
        return door.mark(encounter, marks);
    }
}
