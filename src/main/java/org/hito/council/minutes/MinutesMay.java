package org.hito.council.minutes;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** What the acting person may do with minutes now, as the class of each act says. */
@Component
public class MinutesMay {

    private final MinutesAccess access;
    private final ApproveMinutes approve;
    private final SignMinutes sign;
    private final CorrectMinutes correct;
    private final DraftActs draft;

    MinutesMay(
            MinutesAccess access, ApproveMinutes approve, SignMinutes sign, CorrectMinutes correct, DraftActs draft) {
        this.access = access;
        this.approve = approve;
        this.sign = sign;
        this.correct = correct;
        this.draft = draft;
    }

    /** Approve, sign, correct, and what may be done with the words of a draft. */
    public List<String> of(Minutes minutes) {
        MinutesStanding standing = access.standing(minutes);
        return Stream.of(
                        awaited(minutes, standing),
                        Stream.of("correct")
                                .filter(it -> correct.permission(minutes, standing).isGranted()),
                        draft.may(minutes, standing).stream())
                .flatMap(it -> it)
                .toList();
    }

    /** What waits for the acting person: to approve, to sign. */
    List<String> awaited(Minutes minutes) {
        return awaited(minutes, access.standing(minutes)).toList();
    }

    private Stream<String> awaited(Minutes minutes, MinutesStanding standing) {
        return Stream.of(
                        approve.permission(minutes, standing).isGranted() ? "approve" : null,
                        sign.permission(minutes, standing).isGranted() ? "sign" : null)
                .filter(Objects::nonNull);
    }
}
