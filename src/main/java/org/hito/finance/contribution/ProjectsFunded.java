package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.FirmsOfCluster;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** The projects that contributions are for, as far as anybody runs projects; what is for the initiative itself has none. */
@Component
public class ProjectsFunded {

    private final ObjectProvider<FundedProjects> projects;
    private final FirmsOfCluster firms;

    ProjectsFunded(ObjectProvider<FundedProjects> projects, FirmsOfCluster firms) {
        this.projects = projects;
        this.firms = firms;
    }

    /** What all projects of an initiative are called. */
    public Map<UUID, String> of(UUID initiative) {
        Map<UUID, String> names = new HashMap<>();
        projects.forEach(it -> names.putAll(it.of(initiative)));
        return names;
    }

    /** What those are called that something can still be promised to. */
    public Map<UUID, String> open(UUID initiative) {
        Map<UUID, String> names = new HashMap<>();
        projects.forEach(it -> names.putAll(it.open(initiative)));
        return names;
    }

    public void lock(@Nullable UUID project) {
        who(project).ifPresent(it -> it.lock(Objects.requireNonNull(project)));
    }

    Permission takes(@Nullable UUID project) {
        return who(project).map(it -> it.takes(Objects.requireNonNull(project))).orElseGet(Permission::granted);
    }

    Permission moves(@Nullable UUID project) {
        return who(project).map(it -> it.moves(Objects.requireNonNull(project))).orElseGet(Permission::granted);
    }

    Permission spends(Contribution of) {
        return who(of.project()).map(it -> it.spends(of)).orElseGet(Permission::granted);
    }

    Permission spares(Contribution contribution) {
        return who(contribution.project()).map(it -> it.spares(contribution)).orElseGet(Permission::granted);
    }

    /** Message key of why nothing of a contribution moves, with what to do about it. */
    public Optional<String> frozen(Contribution of) {
        return who(of.project()).flatMap(it -> it.frozen(Objects.requireNonNull(of.project())));
    }

    /** The day of the first money of the project of a contribution; empty without a project, and before any was released. */
    Optional<LocalDate> fundedSince(Contribution of) {
        return who(of.project()).flatMap(it -> it.fundedSince(Objects.requireNonNull(of.project())));
    }

    /** What the gates allow to be spent of a contribution now; empty where they set no limit. */
    Optional<BigDecimal> limit(Contribution of) {
        return who(of.project()).flatMap(it -> it.limit(of));
    }

    /** The module that runs projects, for what needs an existing project. */
    public FundedProjects owner() {
        return projects.getObject();
    }

    /** The initiative hands no money to firms (Q21), whatever the money is for. */
    boolean isFirm(Contribution of, String payee) {
        return firms.of(of.initiative()).test(payee)
                || who(of.project()).filter(it -> it.benefits(of, payee)).isPresent();
    }

    private Optional<FundedProjects> who(@Nullable UUID project) {
        return project == null
                ? Optional.empty()
                : projects.stream().filter(it -> it.knows(project)).findFirst();
    }
}
