package org.hito.firms.network;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.firms.need.Need;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records a meeting or a joint activity of a network. Only a meeting can change the rules. */
@CommandRoute(
        name = "record-network-event",
        summary = "Record a meeting or a joint activity of a network",
        page = "/networks/{id}/events",
        operation = "firmNetwork_record",
        notice = "firm-network.recorded",
        may = "record")
@CommandForm(title = "firm-network.events", branching = true)
public class RecordNetworkEvent implements FormCommand<FirmNetwork, None> {

    private final FirmNetworkTable table;
    private final Organisations organisations;
    private final NetworkAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;
    private final TeamAccess team;

    RecordNetworkEvent(
            FirmNetworkTable table,
            Organisations organisations,
            NetworkAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock,
            TeamAccess team) {
        this.table = table;
        this.organisations = organisations;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
        this.team = team;
    }

    @Override
    public Permission permission(FirmNetwork network) {
        return team.permission(network.initiative());
    }

    /** Former members are offered too, because they may have attended before they left. */
    @Override
    public FormPrefill prefill(FirmNetwork network) {
        ObjectNode data = json.createObjectNode()
                .put("day", calendar.today().toString())
                .put("rules", network.rules().get(0).words());
        return new FormPrefill(
                data,
                Map.of(
                        "firms",
                        network.members().stream()
                                .map(FirmNetworks::option)
                                .distinct()
                                .toList()));
    }

    @Override
    public None execute(FirmNetwork network, FormInput input) {
        RecordNetworkEventForm form = input.validate(RecordNetworkEventForm.class, answers -> wrong(network, answers));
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
        table.add(network.id(), event, currentUser.person(), Timestamp.from(clock.instant()));
        auditLog.eventRecorded(network, event, input.evidence());
        if (form.rules() != null) {
            FirmNetwork.Rules rules =
                    new FirmNetwork.Rules(network.rules().get(0).version() + 1, form.rules(), form.day(), event.id());
            table.addRules(network.id(), rules);
            auditLog.rulesChanged(network, rules);
        }
        return None.NONE;
    }

    /** Rejects dates that are too early, and firms that had left the network by that date. */
    private static List<FieldError> wrong(FirmNetwork network, Answers answers) {
        List<FieldError> errors = tooEarly(network, answers);
        answers.day("day")
                .ifPresent(day -> network.members().stream()
                        .map(it -> it.firm())
                        .distinct()
                        .filter(it -> answers.data()
                                .path("firms")
                                .valueStream()
                                .anyMatch(one -> one.asString("").equals(it.id().toString())))
                        .filter(it -> network.leftOn(it.id().toString())
                                .filter(day::isAfter)
                                .isPresent())
                        .forEach(it -> errors.add(
                                new FieldError("firms", "option", Map.of("kind", "had-left", "limit", it.name())))));
        return errors;
    }

    /** An event cannot precede the network's founding, and a change of rules cannot precede the current rules. */
    private static List<FieldError> tooEarly(FirmNetwork network, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notBefore("day", network.foundedOn()));
        if (errors.isEmpty() && answers.data().path("rulesChanged").asBoolean(false)) {
            errors.addAll(answers.notBefore("day", network.rules().get(0).day()));
        }
        return errors;
    }
}
