package org.hito.project.money;

import java.math.BigDecimal;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.Permission;
import org.hito.project.register.Project;
import org.springframework.stereotype.Component;

/** Calculates and checks a project's released but unspent money. Every expense is checked here while the project is locked. */
@Component
class ReleasedMoney {

    private final Spendings spendings;
    private final EndedProjects ended;

    ReleasedMoney(Spendings spendings, EndedProjects ended) {
        this.spendings = spendings;
        this.ended = ended;
    }

    BigDecimal left(Project project) {
        return project.budget().released().subtract(spendings.total(project.id()));
    }

    /** Whether any of the money may be spent. */
    Permission permission(Project project) {
        if (ended.isFrozenForUser(project)) {
            return Permission.granted().unless(true, () -> FundsFrozen.of(project));
        }
        BigDecimal left = left(project);
        return Permission.granted().unless(left.signum() <= 0, () -> new ReleasedMoneyExceeded(left));
    }

    /** Refuses an expense above what is left. */
    void require(Project project, BigDecimal amount) {
        if (ended.isFrozenForUser(project)) {
            throw FundsFrozen.of(project);
        }
        BigDecimal left = left(project);
        if (left.signum() <= 0 || amount.compareTo(left) > 0) {
            throw new ReleasedMoneyExceeded(left);
        }
    }
}
