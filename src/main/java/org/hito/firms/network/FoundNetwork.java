package org.hito.firms.network;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.firms.FirmCandidates;
import org.hito.firms.need.Need;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records that firms of an initiative have formed a network. */
@CommandRoute(
        name = "found-network",
        summary = "Record that firms have formed a network",
        page = "/initiatives/{id}/networks/new",
        operation = "firmNetwork_found",
        notice = "firm-network.founded",
        api = "POST /api/initiatives/{id}/networks",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/networks")
@CommandForm(title = "firm-network.found")
public class FoundNetwork implements FormCommand<Initiative, FirmNetwork> {

    private final FirmNetworkTable table;
    private final FirmNetworks networks;
    private final Participation participation;
    private final Organisations organisations;
    private final TeamAccess team;
    private final NetworkAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    FoundNetwork(
            FirmNetworkTable table,
            FirmNetworks networks,
            Participation participation,
            Organisations organisations,
            TeamAccess team,
            NetworkAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.table = table;
        this.networks = networks;
        this.participation = participation;
        this.organisations = organisations;
        this.team = team;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    /** Not a precondition, because a request that names a firm is told why that firm does not take part. */
    public Permission hasCandidates(UUID initiative) {
        return candidates(initiative).permission();
    }

    private FirmCandidates candidates(UUID initiative) {
        return FirmCandidates.of(participation.options(initiative), "problem.no-firm-for-network");
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        List<FormOption> firms = candidates(initiative.id()).requireAny();
        ObjectNode data =
                json.createObjectNode().put("foundedOn", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", firms));
    }

    @Override
    public FirmNetwork execute(Initiative initiative, FormInput input) {
        participation.mustTakePart(
                initiative.id(), input.raw().path("firms").valueStream().map(it -> it.asString("")));
        FoundNetworkForm form = input.validate(FoundNetworkForm.class);
        FirmNetwork network = new FirmNetwork(
                UUID.randomUUID(),
                initiative.id(),
                form.name(),
                form.purpose(),
                form.foundedOn(),
                form.firms().stream()
                        .map(it -> new FirmNetwork.Member(
                                new Need.Firm(it, organisations.name(it)), form.foundedOn(), null, null))
                        .toList(),
                List.of(new FirmNetwork.Rules(1, form.rules(), form.foundedOn(), null)),
                List.of(),
                currentUser.person(),
                clock.instant());
        table.add(network);
        auditLog.founded(network);
        return networks.get(network.id());
    }

    @Override
    public Redirect redirect(Initiative initiative, FirmNetwork network, Redirect standard) {
        return standard.to(networks.page(network));
    }

    @Override
    public String location(FirmNetwork network) {
        return "/api" + networks.page(network);
    }
}
