package org.hito.firms.network;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.hito.form.FieldError;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What a network did: a meeting, which alone can change its rules, or something that its members did together. */
@Component
public class RecordNetworkEvent extends StartForms.About<FirmNetwork> {

    private static final String FORM = "record-network-event";

    private final FirmNetworkTable table;
    private final FirmNetworks networks;
    private final Organisations organisations;
    private final NetworkTrail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    RecordNetworkEvent(
            StartForms forms,
            FirmNetworkTable table,
            FirmNetworks networks,
            Organisations organisations,
            NetworkTrail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        super(forms);
        this.table = table;
        this.networks = networks;
        this.organisations = organisations;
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

    /** @param network that did something; who left it since may have been there */
    @Override
    public FormPrefill prefill(@Nullable UUID network) {
        if (network == null) {
            throw new NotFound(FirmNetworks.UNKNOWN);
        }
        FirmNetwork it = networks.recorded(network);
        ObjectNode data = json.createObjectNode()
                .put("day", calendar.today().toString())
                .put("rules", it.rules().get(0).words());
        return new FormPrefill(
                data,
                Map.of(
                        "firms",
                        it.members().stream()
                                .map(FirmNetworks::option)
                                .distinct()
                                .toList()));
    }

    @Override
    @Transactional
    public FirmNetwork submitted(UUID id, ObjectNode sent) {
        FirmNetwork network = table.lock(id).orElseThrow(() -> new NotFound(FirmNetworks.UNKNOWN));
        StartForms.Filled<RecordNetworkEventForm> filled = forms.accept(
                handed(id),
                sent,
                network.initiative(),
                RecordNetworkEventForm.class,
                answers -> wrong(network, answers));
        RecordNetworkEventForm form = filled.form();
        FirmNetwork.Event event = new FirmNetwork.Event(
                UUID.randomUUID(),
                form.kind(),
                form.day(),
                form.words(),
                form.firms().stream()
                        .map(it -> new Need.Firm(it, organisations.name(it)))
                        .toList(),
                form.amount(),
                Objects.requireNonNullElse(form.evidence(), List.of()));
        table.add(id, event, currentActor.person(), Timestamp.from(clock.instant()));
        trail.happened(network, event, filled.evidence());
        if (form.rules() != null) {
            FirmNetwork.Rules now =
                    new FirmNetwork.Rules(network.rules().get(0).version() + 1, form.rules(), form.day(), event.id());
            table.rule(id, now);
            trail.ruled(network, now);
        }
        return networks.get(id);
    }

    /** Whoever had left was not there. */
    private static List<FieldError> wrong(FirmNetwork network, Answers answers) {
        List<FieldError> errors = tooEarly(network, answers);
        answers.day("day").ifPresent(day -> network.members().stream()
                .map(it -> it.firm())
                .distinct()
                .filter(it -> answers.data().path("firms").valueStream().anyMatch(one -> one.asString("")
                        .equals(it.id().toString())))
                .filter(it ->
                        network.left(it.id().toString()).filter(day::isAfter).isPresent())
                .forEach(it ->
                        errors.add(new FieldError("firms", "option", Map.of("kind", "had-left", "limit", it.name())))));
        return errors;
    }

    /** Nothing happened before the network, and no meeting changes rules that a later one made. */
    private static List<FieldError> tooEarly(FirmNetwork network, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notBefore("day", network.foundedOn()));
        if (errors.isEmpty() && answers.data().path("rulesChanged").asBoolean(false)) {
            errors.addAll(answers.notBefore("day", network.rules().get(0).day()));
        }
        return errors;
    }
}
