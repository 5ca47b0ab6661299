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
import org.hito.platform.NotFound;
import org.hito.platform.PageOf;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.Past;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Findings for auditors, who read all of them, and for whoever answers one or did so once. For others they do not exist. */
@Component
public class Findings implements SubjectLoader<Finding> {

    private final FindingTable table;
    private final People people;
    private final Past past;

    Findings(FindingTable table, People people, Past past) {
        this.table = table;
        this.people = people;
        this.past = past;
    }

    /** Newest first. */
    public PageOf<Finding> page(@Nullable String after, int limit) {
        PersonView reader = people.current();
        return table.page(reader.has(Role.AUDITOR) ? null : reader.id(), after, limit);
    }

    /** The same for the list page. */
    public SqlSource<Finding> source() {
        PersonView reader = people.current();
        return table.source(reader.has(Role.AUDITOR) ? null : reader.id());
    }

    public Finding get(UUID id) {
        return past.there("finding", id, () -> known(id));
    }

    @Override
    public Finding find(Target target) {
        return get(target.id("problem.finding-not-found"));
    }

    @Override
    public String page(Finding finding) {
        return "/findings/" + finding.id();
    }

    private Finding known(UUID id) {
        PersonView reader = people.current();
        return table.find(id)
                .filter(it -> reader.has(Role.AUDITOR) || it.isOf(reader.id()))
                .orElseThrow(() -> table.wasGivenTo(id, reader.id()) ? new AnsweredByOthers() : unknown());
    }

    /** Those about an entry of the trail, named by its stream and number. */
    public List<Finding> about(String entry) {
        PersonView reader = people.current();
        return table.about(entry).stream()
                .filter(it -> reader.has(Role.AUDITOR) || it.isOf(reader.id()))
                .toList();
    }

    /** Who can be asked to answer one: everybody who works here but auditors. */
    List<PersonView> answering() {
        return answering(people);
    }

    static List<PersonView> answering(People people) {
        return people.enabled().stream().filter(it -> !it.has(Role.AUDITOR)).toList();
    }

    /** For whoever has its task. */
    public Finding ofTask(String businessKey) {
        return table.find(UUID.fromString(businessKey)).orElseThrow(Findings::unknown);
    }

    /** For whoever has their tasks. */
    public Map<UUID, String> titles(Collection<UUID> ids) {
        return table.titles(ids);
    }

    static NotFound unknown() {
        return new NotFound("problem.finding-not-found");
    }
}
