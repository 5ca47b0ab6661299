package org.hito.firms.network;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormOption;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A firm of the initiative joins a network, or comes back. */
@Component
public class JoinNetwork extends StartForms.About<FirmNetwork> {

    private static final String FORM = "join-network";

    private final FirmNetworkTable table;
    private final FirmNetworks networks;
    private final Participation participation;
    private final Organisations organisations;
    private final NetworkTrail trail;
    private final CommunityCalendar calendar;
    private final JsonMapper json;

    JoinNetwork(
            StartForms forms,
            FirmNetworkTable table,
            FirmNetworks networks,
            Participation participation,
            Organisations organisations,
            NetworkTrail trail,
            CommunityCalendar calendar,
            JsonMapper json) {
        super(forms);
        this.table = table;
        this.networks = networks;
        this.participation = participation;
        this.organisations = organisations;
        this.trail = trail;
        this.calendar = calendar;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param network that it joins */
    @Override
    public FormPrefill prefill(@Nullable UUID network) {
        if (network == null) {
            throw new NotFound(FirmNetworks.UNKNOWN);
        }
        FirmNetwork it = networks.recorded(network);
        var members = it.current().stream()
                .map(member -> member.firm().id().toString())
                .collect(Collectors.toSet());
        List<FormOption> others = participation.options(it.initiative()).stream()
                .filter(firm -> !members.contains(firm.value()))
                .toList();
        if (others.isEmpty()) {
            throw StateMoved.slip("problem.all-in-network");
        }
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", others));
    }

    @Override
    @Transactional
    public FirmNetwork submitted(UUID id, ObjectNode sent) {
        FirmNetwork network = table.lock(id).orElseThrow(() -> new NotFound(FirmNetworks.UNKNOWN));
        TaskForms.Handed handed = handed(id);
        participation.mustTakePart(
                network.initiative(), Stream.of(sent.path("firm").asString("")));
        JoinNetworkForm form = forms.accept(
                        handed,
                        sent,
                        null,
                        JoinNetworkForm.class,
                        answers -> answers.notBefore(
                                "day",
                                answers.text("firm").flatMap(network::left).orElse(network.foundedOn())))
                .form();
        table.join(id, form.firm(), form.day());
        trail.joined(network, organisations.name(form.firm()), form.day().toString());
        return networks.get(id);
    }
}
