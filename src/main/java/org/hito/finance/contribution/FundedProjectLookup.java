package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * A null-safe wrapper around the {@link FundedProjects} beans, if there are any. A contribution to the initiative itself has
 * no project.
 */
@Component
public class FundedProjectLookup {

    private final ObjectProvider<FundedProjects> projects;
    private final FirmsOfCluster firms;

    FundedProjectLookup(ObjectProvider<FundedProjects> projects, FirmsOfCluster firms) {
        this.projects = projects;
        this.firms = firms;
    }

    /** Returns the names of all projects of an initiative. */
    public Map<UUID, String> of(UUID initiative) {
        Map<UUID, String> names = new HashMap<>();
        projects.forEach(it -> names.putAll(it.of(initiative)));
        return names;
    }

    /** Returns the names of the projects that still accept pledges. */
    public Map<UUID, String> open(UUID initiative) {
        Map<UUID, String> names = new HashMap<>();
        projects.forEach(it -> names.putAll(it.open(initiative)));
        return names;
    }

    public void lock(@Nullable UUID project) {
        providerFor(project).ifPresent(it -> it.lock(Objects.requireNonNull(project)));
    }

    void cashChanged(@Nullable UUID project) {
        providerFor(project).ifPresent(it -> it.cashChanged(Objects.requireNonNull(project)));
    }

    Permission mayPledge(@Nullable UUID project) {
        return providerFor(project)
                .map(it -> it.mayPledge(Objects.requireNonNull(project)))
                .orElseGet(Permission::granted);
    }

    Permission mayMoveMoney(@Nullable UUID project) {
        return providerFor(project)
                .map(it -> it.mayMoveMoney(Objects.requireNonNull(project)))
                .orElseGet(Permission::granted);
    }

    Permission maySpend(Contribution of) {
        return providerFor(of.project()).map(it -> it.maySpend(of)).orElseGet(Permission::granted);
    }

    Permission mayWithdraw(Contribution contribution) {
        return providerFor(contribution.project())
                .map(it -> it.mayWithdraw(contribution))
                .orElseGet(Permission::granted);
    }

    /** Returns the message key that explains why the contribution's money is frozen and what to do. */
    public Optional<String> frozen(Contribution of) {
        return providerFor(of.project()).flatMap(it -> it.frozen(Objects.requireNonNull(of.project())));
    }

    /** Returns the date of the first release to the contribution's project; empty without a project or before any release. */
    Optional<LocalDate> fundedSince(Contribution of) {
        return providerFor(of.project()).flatMap(it -> it.fundedSince(Objects.requireNonNull(of.project())));
    }

    /** Returns how much of the contribution the gates allow to be spent now; empty if they set no limit. */
    Optional<BigDecimal> limit(Contribution of) {
        return providerFor(of.project()).flatMap(it -> it.limit(of));
    }

    /** The module that runs projects, for what needs an existing project. */
    public FundedProjects owner() {
        return projects.getObject();
    }

    /** Whether the payee is a firm. An initiative never gives money to firms, whatever the purpose. */
    boolean isFirm(Contribution of, String payee) {
        return firms.of(of.initiative()).test(payee)
                || providerFor(of.project())
                        .filter(it -> it.paysBeneficiary(of, payee))
                        .isPresent();
    }

    private Optional<FundedProjects> providerFor(@Nullable UUID project) {
        return project == null
                ? Optional.empty()
                : projects.stream().filter(it -> it.exists(project)).findFirst();
    }
}
