package org.hito.project.money;

import java.math.BigDecimal;
import java.util.Map;
import org.hito.platform.problem.ProblemException;
import org.springframework.http.HttpStatus;

/** Thrown when an expense exceeds the part of a project's budget that has been released. It reports the amount left. */
class ReleasedMoneyExceeded extends ProblemException {

    private final transient BigDecimal left;

    ReleasedMoneyExceeded(BigDecimal left) {
        super("problem.beyond-released", left);
        this.left = left;
    }

    @Override
    public String type() {
        return "beyond-released";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("left", left);
    }
}
