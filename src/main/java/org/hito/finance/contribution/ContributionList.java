package org.hito.finance.contribution;

import java.util.List;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The contributions that the current user may read, newest first. Only the team and auditors do: a pledge with its due date and
 * receipts shows who is in debt.
 */
@Component
@LocksInitiative(ContributionTable.INITIATIVE)
public class ContributionList implements SubjectLoader<Contribution> {

    /** Null components do not filter. Withdrawn contributions and applications are listed only if their status is requested. */
    public record Filter(
            @Nullable UUID initiative,
            @Nullable UUID project,
            @Nullable UUID organisation,
            @Nullable ContributionSource source,
            @Nullable ContributionStatus status) {}

    static final String NOT_FOUND = "problem.contribution-not-found";

    private final ContributionTable table;
    private final TeamAccess access;
    private final FundedProjectLookup projects;
    private final AsOfReader asOfReader;

    ContributionList(ContributionTable table, TeamAccess access, FundedProjectLookup projects, AsOfReader asOfReader) {
        this.table = table;
        this.access = access;
        this.projects = projects;
        this.asOfReader = asOfReader;
    }

    /** Returns the contribution if the current user is in its initiative's team or is an auditor. */
    public Contribution readable(UUID id) {
        return asOfReader.readExisting("contribution", id, () -> loadReadable(id));
    }

    private Contribution loadReadable(UUID id) {
        Contribution contribution = table.find(id).orElseThrow(() -> new NotFound(NOT_FOUND));
        if (!access.readsConfidential(contribution.initiative())) {
            throw new NotFound(NOT_FOUND);
        }
        return contribution;
    }

    /** Returns the contributions to an initiative and its projects, except withdrawn ones, sorted by contributor. */
    public List<Contribution> of(Initiative initiative) {
        return access.readsConfidential(initiative) ? table.of(initiative.id()) : List.of();
    }

    public PageOf<Contribution> page(Filter filter, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        List<Contribution> rows = table.page(
                new ContributionTable.Filter(
                        filter.initiative(), filter.project(), filter.organisation(), filter.source(), filter.status()),
                cursor == null ? null : cursor.instant(0),
                cursor == null ? null : cursor.id(1),
                limit + 1);
        return PageOf.cut(rows, limit, it -> Cursor.of(it.promisedAt(), it.id()));
    }

    @Override
    public Contribution find(Target target) {
        return readable(target.id(NOT_FOUND));
    }

    /** Corrections call this too. It refuses a contribution to a project of an inactive initiative. */
    @Override
    public Contribution lock(Target target) {
        Contribution contribution = table.locked(find(target).id()).orElseThrow();
        projects.lock(contribution.project());
        return contribution;
    }

    @Override
    public String page(Contribution contribution) {
        return "/contributions/" + contribution.id();
    }

    @Override
    public String title(Contribution contribution) {
        return contribution.contributor();
    }

    @Override
    public UUID initiative(Contribution contribution) {
        return contribution.initiative();
    }
}
