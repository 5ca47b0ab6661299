package org.hito.publication.version;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/**
 * Loads the versions of public pages for users who may see the initiative. Administrators see only an initiative's name, so
 * they get just the published versions and those that await their approval because there is no chair.
 */
@Component
public class PageVersions {

    private final VersionTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final PublicPageApprovers publicPageApprovers;
    private final People people;
    private final AsOfReader asOfReader;

    PageVersions(
            VersionTable table,
            Initiatives initiatives,
            InitiativeAccess access,
            PublicPageApprovers publicPageApprovers,
            People people,
            AsOfReader asOfReader) {
        this.asOfReader = asOfReader;
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.publicPageApprovers = publicPageApprovers;
        this.people = people;
    }

    /** Returns the initiative if the current user may read any version of its public page. */
    public Initiative readable(UUID id) {
        Initiative initiative = initiatives.get(id);
        if (!access.seesMoreThanName(initiative) && visibleToAdministrator(id).isEmpty()) {
            throw new NotFound("problem.initiative-not-found");
        }
        return initiative;
    }

    /** Newest first. */
    public List<PageVersion> of(UUID initiative) {
        return access.seesMoreThanName(readable(initiative))
                ? table.of(initiative)
                : visibleToAdministrator(initiative);
    }

    private List<PageVersion> visibleToAdministrator(UUID initiative) {
        return people.current().has(Role.ADMINISTRATOR)
                ? table.of(initiative).stream()
                        .filter(it -> it.status() == VersionStatus.PUBLISHED
                                || it.status() == VersionStatus.TO_APPROVE
                                        && publicPageApprovers.includesCurrentUser(it))
                        .toList()
                : List.of();
    }

    public PageVersion of(UUID initiative, int number) {
        return asOfReader.one(
                PageVersion::preparedAt,
                () -> of(initiative).stream()
                        .filter(it -> it.number() == number)
                        .findFirst()
                        .orElseThrow(() -> new NotFound(VersionTable.NOT_FOUND)));
    }

    /** Loads a version for a user who has a task about it, without an access check. */
    public PageVersion ofTask(UUID id) {
        return table.get(id);
    }

    /** Returns the published pages of the initiatives that have not ended, by name. */
    public List<PageVersion> published() {
        return table.published().stream().filter(it -> it.endedAt() == null).toList();
    }

    /** Returns the last page of each regularly closed initiative, by name. */
    public List<PageVersion> ended() {
        return table.published().stream().filter(it -> it.endedAt() != null).toList();
    }

    public Optional<PageVersion> published(UUID initiative) {
        return table.published(initiative);
    }
}
