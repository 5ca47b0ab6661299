package org.hito.council.advisory.web;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.council.advisory.CloseConsultation;
import org.hito.council.advisory.Consultations;
import org.hito.council.advisory.GiveOpinion;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.advisory.OpinionStanding;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.hito.command.SentGrounds;
import org.springframework.stereotype.Component;

/** Acts on a consultation, the same for page and interface. */
@Component
class OpinionActs {

    private final Consultations consultations;
    private final CloseConsultation close;
    private final GiveOpinion give;
    private final FormSubmission submission;

    OpinionActs(Consultations consultations, CloseConsultation close, GiveOpinion give, FormSubmission submission) {
        this.consultations = consultations;
        this.close = close;
        this.give = give;
        this.submission = submission;
    }

    /** What the acting person may do about each now: close, or give an opinion by the own task. */
    Function<OpinionRequest, List<String>> may(Collection<OpinionRequest> all) {
        OpinionStanding reader = consultations.standing(all);
        return it -> Stream.of(
                        close.permission(it, reader).isGranted() ? "close" : null,
                        give.permission(it, reader).isGranted() ? "give" : null)
                .filter(Objects::nonNull)
                .toList();
    }

    void close(UUID id, SentGrounds sent) {
        consultations.visible(id);
        Act act = submission.act("close-consultation", sent.others());
        String grounds = act.grounds(sent.grounds());
        act.refuseIfInvalid();
        close.byDirector(id, grounds);
    }
}
