package org.hito.firms.network;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional record that firms of the initiative formed a network. */
@Component
public class FoundNetwork extends StartForms.About<FirmNetwork> {

    private static final String FORM = "found-network";

    private final FirmNetworkTable table;
    private final FirmNetworks networks;
    private final Participation participation;
    private final Organisations organisations;
    private final TeamAccess team;
    private final NetworkTrail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    FoundNetwork(
            StartForms forms,
            FirmNetworkTable table,
            FirmNetworks networks,
            Participation participation,
            Organisations organisations,
            TeamAccess team,
            NetworkTrail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        super(forms);
        this.table = table;
        this.networks = networks;
        this.participation = participation;
        this.organisations = organisations;
        this.team = team;
        this.trail = trail;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param initiative whose firms form it */
    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new BadInput("problem.form-needs-initiative");
        }
        team.mustRecord(initiative);
        List<FormOption> firms = participation.options(initiative);
        if (firms.isEmpty()) {
            throw new StateMoved("problem.no-firm-for-network");
        }
        ObjectNode data =
                json.createObjectNode().put("foundedOn", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", firms));
    }

    @Override
    @Transactional
    public FirmNetwork submitted(UUID initiative, ObjectNode sent) {
        TaskForms.Handed handed = handed(initiative);
        participation.mustTakePart(initiative, sent.path("firms").valueStream().map(it -> it.asString("")));
        FoundNetworkForm form =
                forms.accept(handed, sent, null, FoundNetworkForm.class).form();
        FirmNetwork made = new FirmNetwork(
                UUID.randomUUID(),
                initiative,
                form.name(),
                form.purpose(),
                form.foundedOn(),
                form.firms().stream()
                        .map(it -> new FirmNetwork.Member(
                                new Need.Firm(it, organisations.name(it)), form.foundedOn(), null, null))
                        .toList(),
                List.of(new FirmNetwork.Rules(1, form.rules(), form.foundedOn(), null)),
                List.of(),
                currentActor.person(),
                clock.instant());
        table.add(made);
        trail.founded(made);
        return networks.get(made.id());
    }
}
