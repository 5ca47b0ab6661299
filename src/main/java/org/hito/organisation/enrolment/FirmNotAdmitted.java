package org.hito.organisation.enrolment;

import java.util.List;
import java.util.Map;
import org.hito.platform.problem.ProblemException;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.http.HttpStatus;

/**
 * Thrown if something reserved for participants is requested for a firm that is not one. It lists the failed rules or
 * missing data.
 */
class FirmNotAdmitted extends ProblemException {

    private final transient List<String> reasons;

    FirmNotAdmitted(String firm, List<String> reasons) {
        super("problem.not-admitted", firm, reasonsText(reasons));
        this.reasons = reasons;
    }

    /** Joins the messages of all reasons. */
    private static MessageSourceResolvable reasonsText(List<String> reasons) {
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
