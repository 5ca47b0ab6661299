package org.hito.organisation.enrolment;

import java.util.List;
import java.util.Map;
import org.hito.platform.ProblemException;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.http.HttpStatus;

/** Something that is for participants was to go to a firm that is none; it is told what speaks against it, or would complete it. */
public class NotAdmitted extends ProblemException {

    private final transient List<String> reasons;

    NotAdmitted(String firm, List<String> reasons) {
        super("problem.not-admitted", firm, said(reasons));
        this.reasons = reasons;
    }

    /** The sentences of all of them, one behind the other. */
    private static MessageSourceResolvable said(List<String> reasons) {
        return reasons.stream()
                .<MessageSourceResolvable>map(it -> new DefaultMessageSourceResolvable(Eligibility.messageKey(it)))
                .reduce((one, next) ->
                        new DefaultMessageSourceResolvable(new String[] {"reason.and"}, new Object[] {one, next}))
                .orElseGet(() -> new DefaultMessageSourceResolvable(new String[0], ""));
    }

    @Override
    public String type() {
        return "not-admitted";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("reasons", reasons);
    }
}
