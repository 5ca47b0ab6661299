package org.hito.firms.network;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.firms.FirmCandidates;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records that one of an initiative's firms joins, or rejoins, a network of cooperating firms. */
@CommandRoute(
        name = "join-network",
        summary = "Add a firm to a network",
        page = "/networks/{id}/join",
        operation = "firmNetwork_join",
        notice = "firm-network.joined",
        may = "join")
@CommandForm(title = "firm-network.join")
public class JoinNetwork implements FormCommand<FirmNetwork, None> {

    private final FirmNetworkTable table;
    private final Participation participation;
    private final Organisations organisations;
    private final NetworkAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final TeamAccess team;

    JoinNetwork(
            FirmNetworkTable table,
            Participation participation,
            Organisations organisations,
            NetworkAuditWriter auditLog,
            CommunityCalendar calendar,
            JsonMapper json,
            TeamAccess team) {
        this.table = table;
        this.participation = participation;
        this.organisations = organisations;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.json = json;
        this.team = team;
    }

    @Override
    public Permission permission(FirmNetwork network) {
        return team.permission(network.initiative());
    }

    /** Not a precondition, because a list of networks would then load the firms for each. */
    public Permission hasCandidates(FirmNetwork network) {
        return candidates(network).permission();
    }

    private FirmCandidates candidates(FirmNetwork network) {
        Set<String> members =
                network.current().stream().map(it -> it.firm().id().toString()).collect(Collectors.toSet());
        List<FormOption> others = participation.options(network.initiative()).stream()
                .filter(firm -> !members.contains(firm.value()))
                .toList();
        return new FirmCandidates(others, () -> StateConflict.harmless("problem.all-in-network"));
    }

    @Override
    public FormPrefill prefill(FirmNetwork network) {
        List<FormOption> others = candidates(network).requireAny();
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", others));
    }

    @Override
    public None execute(FirmNetwork network, FormInput input) {
        participation.mustTakePart(
                network.initiative(), Stream.of(input.raw().path("firm").asString("")));
        JoinNetworkForm form = input.validate(
                JoinNetworkForm.class,
                answers -> answers.notBefore(
                        "day", answers.text("firm").flatMap(network::leftOn).orElse(network.foundedOn())));
        table.join(network.id(), form.firm(), form.day());
        auditLog.joined(network, organisations.name(form.firm()), form.day().toString());
        return None.NONE;
    }
}
