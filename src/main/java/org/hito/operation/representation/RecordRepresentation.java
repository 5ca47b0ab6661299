package org.hito.operation.representation;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.initiative.TeamAccess;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional record for what they speak to governments, and go on with it as meetings and results come. */
@Component
public class RecordRepresentation extends StartForms.About<UUID> {

    private static final String FORM = "record-representation";

    private final Representations representations;
    private final TeamAccess team;
    private final People people;
    private final Trail trail;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    RecordRepresentation(
            StartForms forms,
            Representations representations,
            TeamAccess team,
            People people,
            Trail trail,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        super(forms);
        this.representations = representations;
        this.team = team;
        this.people = people;
        this.trail = trail;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param about an initiative, for something new, or what is recorded already */
    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        if (about == null) {
            throw new BadInput("problem.form-needs-initiative");
        }
        if (!representations.exists(about)) {
            team.mustRecord(about);
            return FormPrefill.NONE;
        }
        Representation last = last(about);
        team.mustRecord(last.initiative());
        ObjectNode data = json.valueToTree(last);
        data.remove(List.of("id", "version", "initiative", "person", "at"));
        if (last.result() == null) {
            data.remove("result");
        }
        return FormPrefill.of(data);
    }

    /** As it stands, for whoever sees its initiative. */
    private Representation last(UUID id) {
        Representation last = representations.versions(id).get(0);
        team.mustSee(last.initiative(), "problem.representation-not-found");
        return last;
    }

    /** @return the id of what is recorded */
    @Override
    @Transactional
    public UUID submitted(UUID about, ObjectNode sent) {
        Representation before = representations.exists(about) ? last(about) : null;
        UUID initiative = before == null ? about : before.initiative();
        StartForms.Filled<RecordRepresentationForm> filled =
                forms.accept(handed(about), sent, initiative, RecordRepresentationForm.class, this::ahead);
        Representation now = Representation.of(
                before == null ? UUID.randomUUID() : about,
                before == null ? 1 : before.version() + 1,
                initiative,
                filled.form(),
                people.current().id(),
                clock.instant());
        representations.add(now);
        trail.record(TrailEntry.of(
                        AuditStream.initiative(initiative),
                        before == null ? "operation.representation-recorded" : "operation.representation-changed")
                .with("representation", now.id().toString())
                .with("topic", now.topic())
                .with("forum", now.forum())
                .with("outcome", now.outcome().name())
                .with("data", filled.data())
                .reference(filled.handed().form().reference())
                .evidence(filled.evidence()));
        return now.id();
    }

    /** A meeting is recorded once it was held. */
    private List<FieldError> ahead(Answers answers) {
        List<Answers> rows = answers.rows("meetings");
        return java.util.stream.IntStream.range(0, rows.size())
                .filter(i -> rows.get(i).day("heldOn").filter(calendar::ahead).isPresent())
                .mapToObj(i -> FieldError.notAfter("meetings[%d].heldOn".formatted(i), calendar.today()))
                .toList();
    }
}
