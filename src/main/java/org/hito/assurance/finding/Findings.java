package org.hito.assurance.finding;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Loads findings: auditors' requests for an explanation or correction. Auditors can read all of them; other users only
 * those that are assigned to them or that they have answered.
 */
@Component
public class Findings implements SubjectLoader<Finding> {

    private final FindingTable table;
    private final People people;
    private final AsOfReader asOfReader;

    Findings(FindingTable table, People people, AsOfReader asOfReader) {
        this.table = table;
        this.people = people;
        this.asOfReader = asOfReader;
    }

    /** Newest first. */
    public PageOf<Finding> page(@Nullable String after, int limit) {
        PersonView reader = people.current();
        return table.page(reader.has(Role.AUDITOR) ? null : reader.id(), after, limit);
    }

    /** The findings that the current user may read, as the data source of the list page. */
    public SqlSource<Finding> source() {
        PersonView reader = people.current();
        return table.source(reader.has(Role.AUDITOR) ? null : reader.id());
    }

    /** Those that are not closed, oldest first. For auditors. */
    public List<Finding> open() {
        people.require(Role.AUDITOR);
        return table.open();
    }

    public Finding get(UUID id) {
        return asOfReader.readExisting("finding", id, () -> visible(id));
    }

    @Override
    public Finding find(Target target) {
        return get(target.id("problem.finding-not-found"));
    }

    @Override
    public String page(Finding finding) {
        return "/findings/" + finding.id();
    }

    private Finding visible(UUID id) {
        PersonView reader = people.current();
        return table.find(id)
                .filter(it -> reader.has(Role.AUDITOR) || it.involves(reader.id()))
                .orElseThrow(() -> table.wasGivenTo(id, reader.id()) ? new ReassignedFindingNotFound() : unknown());
    }

    /** The findings about an audit entry, identified by its stream and number. */
    public List<Finding> about(String entry) {
        PersonView reader = people.current();
        return table.about(entry).stream()
                .filter(it -> reader.has(Role.AUDITOR) || it.involves(reader.id()))
                .toList();
    }

    /** The people to whom a finding can be assigned: all enabled users except auditors. */
    List<PersonView> possibleOwners() {
        return possibleOwners(people);
    }

    static List<PersonView> possibleOwners(People people) {
        return people.enabled().stream().filter(it -> !it.has(Role.AUDITOR)).toList();
    }

    /** Loads the finding of a task. Having the task is sufficient permission. */
    public Finding ofTask(String businessKey) {
        return table.find(UUID.fromString(businessKey)).orElseThrow(Findings::unknown);
    }

    /** The titles of findings, for users who have their tasks. */
    public Map<UUID, String> titles(Collection<UUID> ids) {
        return table.titles(ids);
    }

    static NotFound unknown() {
        return new NotFound("problem.finding-not-found");
    }
}
